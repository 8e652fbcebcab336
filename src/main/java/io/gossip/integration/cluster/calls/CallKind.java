package io.gossip.integration.cluster.calls;

import java.util.Locale;

/** The kinds of calls that can fail independently of each other. */
public enum CallKind {
  READ,
  WRITE,
  LOCK;

  /** The form used in messages and metric labels. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
