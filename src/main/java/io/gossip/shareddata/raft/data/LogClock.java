package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.Host;

/**
 * The time that a leader stamps on entries, in epoch milliseconds. It advances with the monotonic
 * clock, so that neither a clock adjustment nor a new leader with a wrong clock changes when
 * entries expire. After a restart it is not known until a recent entry or a majority of the clocks
 * tells it.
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

  /** The current time, or a lower bound if the clock is not synced. */
  public long time() {
    return offset == Long.MIN_VALUE ? 0 : host.now() + offset;
  }
}
