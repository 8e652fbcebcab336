package io.gossip.services.keyed;

/**
 * The life cycle of a key on a server.
 *
 * <pre>
 *                          HANDLING   TIMER
 *                              ^       ^
 *                              |       |
 *                              v       v
 *  WAITING --&gt; LOADING ------&gt; +-IDLE--+ --&gt; RETIRED --&gt; RELEASING
 *     ^           |                            |  ^         |  |
 *     |           |                            |  +-RETRYING+  |
 *     +-- failed -+---------------- discarded -+---------------+
 * </pre>
 */
enum Stage {
  /** It has no instance. Its requests wait for the {@link Admission}. */
  WAITING,
  LOADING,
  IDLE,
  HANDLING,
  TIMER,
  /** It runs nothing more, and waits among the {@link Releases}. */
  RETIRED,
  RELEASING,
  /** Its release has failed, and it waits among the {@link Retries}. */
  RETRYING;

  boolean leadsTo(Stage next) {
    return switch (this) {
      case WAITING -> next == LOADING;
      case LOADING -> next == IDLE || next == WAITING;
      case IDLE -> next == HANDLING || next == TIMER || next == RETIRED;
      case HANDLING, TIMER -> next == IDLE;
      case RETIRED -> next == RELEASING || next == RETRYING || next == WAITING;
      case RELEASING -> next == RETRYING || next == WAITING;
      case RETRYING -> next == RETIRED || next == WAITING;
    };
  }

  /** Names the application's function in a message. */
  String call() {
    return switch (this) {
      case LOADING -> "the load";
      case TIMER -> "a timer";
      case RELEASING -> "the release";
      default -> "the handler";
    };
  }
}
