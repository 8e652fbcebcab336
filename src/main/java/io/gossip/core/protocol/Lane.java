package io.gossip.core.protocol;

/** The queues of the layer above, the most urgent first (serf §7). */
public enum Lane {
  INTENT,
  QUERY,
  EVENT,
  /** Messages of our own type: only packets to announced peers carry them (wire §3). */
  NOTICE,
  /** What keeps our peers equal and travels in no wave; to announced peers only as well. */
  STATE
}
