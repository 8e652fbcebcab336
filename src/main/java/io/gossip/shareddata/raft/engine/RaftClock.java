package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.model.Host;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;

/** MicroRaft's view of time. It affects only when elections happen, never safety. */
final class RaftClock extends Clock {
  // In MicroRaft's time
  static final long ELECTION_MILLIS = 1_000;
  static final long LEADER_TIMEOUT_SECONDS = 5;
  private static final long OVERDUE_MILLIS = (LEADER_TIMEOUT_SECONDS + 1) * 1_000;

  /** MicroRaft counts heartbeats in whole seconds. This makes them 200 ms. */
  private static final int SPEED = 5;

  /** A longer gap means that this node stalled, which is no evidence against the others. */
  private static final long MAX_STEP_MILLIS = 300;

  private static final int MAX_DOUBLINGS = 3;

  /** Slower disks cannot serve calls within their timeout anyway. */
  private static final long MAX_FLUSH_MILLIS = 2_000;

  /** A response may wait for the flush in progress, then for its own, on both nodes. */
  private static final int FLUSHES_PER_ROUND = 4;

  private static final long BASE_TIMEOUT_MILLIS = LEADER_TIMEOUT_SECONDS * 1_000 / SPEED;

  private final Host host;
  private long flushMillis;
  private long readAt;
  private double millis = OVERDUE_MILLIS;

  RaftClock(Host host) {
    this.host = host;
    this.readAt = host.now();
  }

  /** Scales the timeouts to the time that a majority of the voters takes to flush. */
  void scale(long quorumFlushMillis) {
    advance();
    flushMillis = Math.min(MAX_FLUSH_MILLIS, quorumFlushMillis);
  }

  /** The longest time that disks add to a request and its response. */
  long roundMillis() {
    return FLUSHES_PER_ROUND * flushMillis;
  }

  void skipLeaderTimeout() {
    millis += OVERDUE_MILLIS;
  }

  /**
   * Converts a delay to the host's time. MicroRaft's election timeout is nearly constant, so no
   * candidate would win while votes take longer than that. It grows here with each failed term.
   */
  long hostDelay(long delay, TimeUnit unit, int termsWithoutLeader, boolean candidate) {
    advance();
    long scaled = Math.max(1, unit.toMillis(delay) / SPEED);
    boolean election = unit == TimeUnit.MILLISECONDS && delay >= ELECTION_MILLIS;
    if (election && candidate) {
      scaled += roundMillis() + (flushMillis == 0 ? 0 : host.random().nextLong(roundMillis()));
    }
    // Multiplying the share of slow disks would delay elections long after they have recovered.
    long backoff = Math.min(scaled, BASE_TIMEOUT_MILLIS);
    return election && termsWithoutLeader > 1
        ? scaled
            + host.random().nextLong(backoff << Math.min(MAX_DOUBLINGS, termsWithoutLeader - 1))
        : scaled;
  }

  private void advance() {
    long now = host.now();
    double pace = (double) BASE_TIMEOUT_MILLIS / (BASE_TIMEOUT_MILLIS + roundMillis());
    millis += SPEED * pace * Math.min(MAX_STEP_MILLIS, now - readAt);
    readAt = now;
  }

  @Override
  public long millis() {
    advance();
    return (long) millis;
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(millis());
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return this;
  }
}
