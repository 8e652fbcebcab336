package io.gossip.sim;

/** How a simulated firewall responds to the traffic that it rejects. Datagrams are always lost. */
public enum Rejection {
  /** Every connection attempt is refused, and established monitoring connections are reset. */
  RESET,

  /**
   * Rejected packets are answered with ICMP "port unreachable", limited as on Linux to a burst of
   * six and then one per second for each sender. A connection attempt that gets no response is
   * repeated after a second. Established monitoring connections stay open.
   */
  ICMP
}
