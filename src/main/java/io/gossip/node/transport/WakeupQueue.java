package io.gossip.node.transport;

import io.gossip.core.protocol.Millis;
import io.gossip.core.protocol.Wakeup;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Vertx;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * All wakeups of one peer: the protocol period from the periodic timer, and deadlines from a single
 * one-shot timer. Deadlines of the same millisecond fire in the order in which they were requested.
 * Used on the node's context only.
 */
public final class WakeupQueue {
  private record Due(long at, long order, Wakeup wakeup) {}

  private static final long NONE = -1;

  /** A timer that is late by less tells nothing. */
  private static final long LAG_MILLIS = 100;

  private final PriorityQueue<Due> queue =
      new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::order));
  private final Vertx vertx;
  private final MonotonicClock clock;
  private final ProtocolPeriod period;
  private final DatagramsFirst datagrams;
  private final Consumer<Wakeup> woken;
  private final LongConsumer lagged;
  private final LongConsumer late;
  private long order;
  private long timer = NONE;
  private long timerAt;
  private long reportedAt;
  private boolean firing;
  private boolean closed;

  /**
   * @param lagged is told of timers that came too late to be trusted
   * @param late is told how late each one came, in milliseconds
   */
  public WakeupQueue(
      Vertx vertx,
      MonotonicClock clock,
      ProtocolPeriod period,
      DatagramsFirst datagrams,
      Consumer<Wakeup> woken,
      LongConsumer lagged,
      LongConsumer late) {
    this.vertx = vertx;
    this.clock = clock;
    this.period = period;
    this.datagrams = datagrams;
    this.woken = woken;
    this.lagged = lagged;
    this.late = late;
  }

  /** At the earliest in the next millisecond, so that no chain of wakeups can hold the loop. */
  public void add(long millis, Wakeup wakeup) {
    long pause = Math.max(1, millis);
    if (wakeup instanceof Wakeup.ProbeDue) {
      // The core requests each period separately; the periodic timer serves all these requests.
      if (!closed) {
        period.start(
            pause,
            () -> {
              reportDelay(clock.elapsed());
              woken.accept(wakeup);
            });
      }
      return;
    }
    long now = clock.elapsed();
    long at = Millis.plus(now, pause);
    queue.add(new Due(at, order++, wakeup));
    arm(now);
  }

  /**
   * Drops the deadlines of a probe that has been answered. The core runs one probe at a time and
   * would ignore them, but each would wake the thread of an idle peer. An overdue one stays,
   * because its delay has yet to be reported.
   */
  public void probeAnswered() {
    long now = clock.elapsed();
    if (queue.removeIf(due -> due.at() > now && ofProbe(due.wakeup()))) {
      disarm();
      arm(now);
    }
  }

  private static boolean ofProbe(Wakeup wakeup) {
    return wakeup instanceof Wakeup.PingLate || wakeup instanceof Wakeup.ProbeOver;
  }

  public int size() {
    return queue.size();
  }

  /** Nothing wakes any more. */
  public void close() {
    closed = true;
    queue.clear();
    period.stop();
    disarm();
  }

  private void arm(long now) {
    Due next = queue.peek();
    if (closed || firing || next == null || (timer != NONE && timerAt <= next.at())) {
      return;
    }
    disarm();
    timerAt = next.at();
    timer = vertx.setTimer(Math.max(1, timerAt - now), id -> fire());
  }

  private void disarm() {
    if (timer != NONE) {
      vertx.cancelTimer(timer);
      timer = NONE;
    }
  }

  /** A pause delays both timers. The first to fire reports all of it, before any wakeup runs. */
  private void reportDelay(long now) {
    Due first = queue.peek();
    long overdue = Math.max(period.overdueMillis(), first == null ? 0 : now - first.at());
    long delay = Math.min(overdue, now - reportedAt);
    reportedAt = now;
    late.accept(delay);
    if (delay >= LAG_MILLIS) {
      lagged.accept(delay);
    }
  }

  private void fire() {
    if (datagrams.postpones(clock.elapsed(), timerAt)) {
      timer = vertx.setTimer(1, id -> fire());
      return;
    }
    timer = NONE;
    firing = true;
    try {
      long now = clock.elapsed();
      reportDelay(now);
      while (!queue.isEmpty() && queue.peek().at() <= now) {
        woken.accept(queue.poll().wakeup());
      }
    } finally {
      firing = false;
      arm(clock.elapsed());
    }
  }
}
