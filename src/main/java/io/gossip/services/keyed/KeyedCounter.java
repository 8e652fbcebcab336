package io.gossip.services.keyed;

/** The events that an endpoint counts. */
public enum KeyedCounter {
  /** Requests made on this member. */
  SENT,
  /** Of those, repeated attempts after one that certainly did not run. */
  RETRIED,
  /** Of those, the ones that ended without having run. */
  NOT_RUN,
  /** Of those, the ones whose handler failed. */
  FAILED,
  /** Of those, the ones that ended with an unknown outcome. */
  UNKNOWN,
  /** Requests passed to a handler on this member. */
  HANDLED,
  /** Requests returned to their senders because this member did not own the key. */
  REDIRECTED,
  /** Requests refused because of a limit, as a sender or as a server. */
  REFUSED,
  LOADS,
  LOAD_FAILURES,
  /** Instances whose release has begun. */
  RELEASES,
  /** Instances that have ended without a successful release. */
  RELEASE_FAILURES,
  /** Loads, handlers, timers and releases that did not complete in time. */
  TIMEOUTS,
  /** Batches that reached another member only through a third one. */
  RELAYED,
  /** Requests that this member has failed to break a call cycle. */
  CYCLES
}
