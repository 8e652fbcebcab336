package io.gossip.stack;

/** What the application and its operator may rely on. */
enum Rule {
  // Safety
  /** An acknowledged write to a map is served, or stored and reported, or the manual excuses it. */
  WRITE_KEPT,
  /** An acknowledged update of a cart reaches the store, unless the manual excuses it. */
  UPDATE_KEPT,
  /** A request runs at most once, ends once, and has run if and only if its outcome says so. */
  AT_MOST_ONCE,
  /** The requests of one sender for one key run in the order in which they were made. */
  IN_ORDER,
  /** An instance runs one function at a time, on the verticle that has loaded it. */
  ONE_AT_A_TIME,
  /** A request does not start after its timeout. */
  DEADLINE,
  TOKENS_RISE,
  /** A counter never returns a value twice, unless its data was lost or replaced. */
  COUNTS_UNIQUE,
  /** An exclusive key, singleton or job works on one member; any other does so without faults. */
  ONE_INSTANCE,
  /** A minority that is cut off for up to 30 s takes over no key and no singleton. */
  MINORITY_WAITS,

  /** A job's due time runs again only if the end of its run may not have been recorded. */
  JOB_RUNS_ONCE,
  /** A run that its process could not finish is repeated. */
  JOB_REPEATED,

  // Liveness
  /** A job is never early, and keeps running while shared data works. */
  JOB_ON_TIME,
  /**
   * Without faults, no keyed request fails, also while processes start and stop in order. Even the
   * last server keeps its keys for the event bus requests that it is answering.
   */
  NO_FAILED_REQUEST,
  STOP_ENDS,
  /** A handover of shared data ends before its time limit, unless a fault hinders it. */
  HANDOVER_ENDS,
  /** Three or more voters keep serving calls during one fault of a process, a disk or a link. */
  FAULT_TOLERATED,
  /** A server that is told to stop calls every release within the shipped grace period. */
  RELEASED_IN_TIME,
  /** A quick timer waits neither for the timers of other keys nor for members that only send. */
  TIMERS_PUNCTUAL,
  /** After the accidents, the healthy majority serves every shared data call. */
  DATA_SERVED,
  /** After the accidents, the healthy majority serves every keyed request. */
  KEYS_SERVED,
  /** After the accidents, as many voters work as the nodes allow. */
  VOTERS,
  SINGLETON_RUNS,
  /** Every member knows who is dead, and after the accidents the majority knows who is alive. */
  MEMBERS_KNOWN,
  /** A running member is declared failed only if a fault has separated members. */
  NO_FALSE_FAILURE,

  // Health
  /** Health is not ok while a member's shared data calls keep failing. */
  HEALTH_SHOWS_DATA,
  /** Health is critical on every member while the shared data calls of all keep failing. */
  HEALTH_SHOWS_OUTAGE,
  /** Health is not ok while a member's keyed requests or singleton starts keep failing. */
  HEALTH_SHOWS_SERVICES,
  /** Health reports a job for as long as its last run has failed. */
  HEALTH_SHOWS_JOBS,
  /** After the accidents, health reports only the faults that are still in place. */
  HEALTH_CLEARS,
  /**
   * No finding blames a healthy member, outlives a return or claims an outage that calls refute.
   */
  NO_FALSE_FINDING,

  // Sessions
  /** A session keeps its ID and every answered change, also those of overlapping requests. */
  SESSION_KEPT,
  /** The next request sees a new session, a login or a change, on any member. */
  CHANGE_SEEN,
  CHANGE_SEEN_AFTER_OVERLAP,
  /** Of concurrent changes of one key, one is kept, and each that is not kept fails. */
  NO_SILENT_OVERWRITE,
  /** After a login, the old ID finds no values. */
  OLD_ID_INVALID,
  /** A request that arrives or ends after a login does not log the user out. */
  LOGIN_HOLDS,
  /** No request that is still running brings back a session or its values after a logout. */
  LOGOUT_HOLDS,
  /** A response carries the ID only if that is new, because a cache may store the response. */
  COOKIE_ONLY_FOR_NEW_ID,
  /** Other data at its limit keeps nobody from logging in. */
  LOGIN_WITH_FULL_MAPS,
  REFUSED_LOGIN_KEEPS_SESSION,
  /** Without faults, every request is answered, and does not wait. */
  SESSIONS_SERVED,
  NO_WAIT_AFTER_REFUSAL,
  NO_WAIT_FOR_MADE_UP_COOKIE,

  /** No layer throws. */
  NO_EXCEPTION
}
