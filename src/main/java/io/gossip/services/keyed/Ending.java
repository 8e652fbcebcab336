package io.gossip.services.keyed;

/** Why an instance ends. If several reasons apply, the last in this order counts. */
public enum Ending {
  /** It had no request for too long, or makes room for another key. */
  IDLE,
  /** This member or worker gives up the key. */
  MOVED,
  /** It has ended itself, or one of its calls has timed out. */
  ENDED,
  /** Another member has loaded the key, or may have while this one was paused or in a minority. */
  SUPERSEDED,
  /** It has ended itself and needs no release. */
  DISCARDED
}
