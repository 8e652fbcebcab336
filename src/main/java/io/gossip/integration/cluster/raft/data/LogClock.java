package io.gossip.integration.cluster.raft.data;

import io.gossip.integration.cluster.raft.model.Host;

/**
 * The time that a leader stamps on entries, in epoch milliseconds. It starts from the first
 * leader's wall clock and then advances with the monotonic clock, so that neither a clock
 * adjustment nor a new leader with a wrong clock changes when entries expire.
 */
public final class LogClock {
  private final Host host;
  private long offset = Long.MIN_VALUE;
  private boolean synced;

  public LogClock(Host host) {
    this.host = host;
  }

  /** Notes a timestamp of the log. Only a recent one tells the current time. */
  public void observe(long time, boolean recent) {
    if (time > 0) {
      offset = Math.max(offset, time - host.now());
      synced |= recent;
    }
  }

  public boolean synced() {
    return synced;
  }

  public long time() {
    if (!synced) {
      observe(Math.max(1, host.time()), true);
    }
    return host.now() + offset;
  }
}
