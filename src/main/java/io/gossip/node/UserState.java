package io.gossip.node;

import io.gossip.member.Bytes;

/**
 * Application state exchanged during push/pull in the memberlist dialect, equivalent to
 * memberlist's delegate. Members send each other their local state on every join and at every
 * push/pull interval.
 *
 * <p>Both methods are called on the node's context and must not block. Exceptions are counted,
 * logged once and otherwise ignored.
 */
public interface UserState {
  /**
   * Maximum size of the local state, 10 MiB. Larger state is not sent; the error is counted and
   * logged.
   */
  int MAX_BYTES = 10 * 1024 * 1024;

  /** Sends no state and discards received state. */
  UserState NONE =
      new UserState() {
        @Override
        public Bytes local() {
          return Bytes.EMPTY;
        }

        @Override
        public void remote(Bytes state) {}
      };

  /** Returns the local state, which may be empty. */
  Bytes local();

  /** Receives another member's state, which is never empty. It may be stale or a duplicate. */
  void remote(Bytes state);
}
