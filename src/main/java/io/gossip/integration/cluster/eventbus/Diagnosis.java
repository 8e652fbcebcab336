package io.gossip.integration.cluster.eventbus;

/**
 * What a connection to a node's event bus port revealed. It only selects the advice; probes decide
 * whether there is a problem.
 *
 * @param error the connection's error; may be empty
 */
record Diagnosis(Cause cause, String error) {
  /** The result until a connection has ended. */
  static final Diagnosis UNKNOWN = new Diagnosis(Cause.UNKNOWN, "");

  /** In the order in which causes are chosen for the advice. */
  enum Cause {
    /** This node could not open a socket. */
    LOCAL,
    /** The connection was refused or timed out. */
    CLOSED_PORT,
    /** The other node's certificate has expired. */
    EXPIRED,
    /** The TLS handshake failed for another reason. */
    TLS,
    /** The connection was accepted and then closed. */
    DROPPED,
    /** The connection stayed open. */
    SILENT,
    UNKNOWN
  }

  /** Whether the connection showed no fault. */
  boolean inconclusive() {
    return cause == Cause.SILENT || cause == Cause.UNKNOWN;
  }
}
