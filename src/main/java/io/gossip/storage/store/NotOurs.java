package io.gossip.storage.store;

import java.io.IOException;
import java.nio.file.Path;

/** What lies at the store's place belongs to somebody else; it was only looked at. */
public final class NotOurs extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * A refusal to touch a file.
   *
   * @param what it is, after "is"
   */
  public NotOurs(Path file, String what) {
    super(
        file
            + " is "
            + what
            + " and was left unchanged: choose another path for the store"
            + " (option file, or --db of the agent), or move the existing one");
  }
}
