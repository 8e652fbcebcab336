package io.gossip.services;

/** Where a member stands in its cluster, as {@link MinorityWait} decides it. */
public enum Standing {
  /** Has not joined, and a seed has neither answered nor refused. Starts nothing. */
  SEEKING,

  /** Takes over at once, and saves while most servers answer. */
  JOINED,

  /** Takes nothing over from silent members, and saves only while all servers answer. */
  CUT_OFF,

  /**
   * Like {@link #CUT_OFF}, while members return. Otherwise, the first to return would restore the
   * majority, and let this member take over from those that return later.
   */
  RETURNING,

  /**
   * Has given up on the silent seeds or members, and on those whose silence it has yet to notice.
   */
  ALONE
}
