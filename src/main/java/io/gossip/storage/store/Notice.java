package io.gossip.storage.store;

import java.util.concurrent.TimeUnit;

/** A repaired fault, which stays visible long enough for monitoring to see it. */
public final class Notice {
  public static final Notice NONE = new Notice("");

  private static final long VISIBLE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final String text;
  private final long since = System.nanoTime();

  public Notice(String text) {
    this.text = text;
  }

  /** Empty once the notice has expired. */
  public String text() {
    return System.nanoTime() - since < VISIBLE_NANOS ? text : "";
  }
}
