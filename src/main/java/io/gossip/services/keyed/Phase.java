package io.gossip.services.keyed;

/** The part that an endpoint plays in its service. The phases repeat in this order. */
public enum Phase {
  /** Only sends requests. */
  IDLE,
  /** Makes itself known to all other servers before it takes keys. */
  JOINING,
  /** Owns the keys for which it ranks first. */
  SERVING,
  /** Owns no keys, and releases the instances that it still has. */
  DRAINING
}
