package io.gossip.core.protocol;

/** The two transports of the gossip port. */
public enum Transport {
  UDP,
  TCP
}
