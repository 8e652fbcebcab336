package io.gossip.testing;

import io.gossip.assembly.MemberClock;
import io.gossip.isolation.ContextScheduler;
import io.gossip.isolation.Contexts;
import io.gossip.services.Scheduler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Follows the system clock until a test first advances it. From then on, it moves from one timer to
 * the next, and only while nothing holds it. Thread-safe; its state is confined to the context of
 * the fake's data, so that an advance takes its turn among the calls.
 */
@NullMarked
final class FakeClock implements MemberClock {
  private static final class Timer {
    final long time;
    final long order;
    final Runnable action;
    Runnable cancelSystemTimer = () -> {};

    Timer(long time, long order, Runnable action) {
      this.time = time;
      this.order = order;
      this.action = action;
    }
  }

  private record Advance(long until, Promise<Instant> done) {}

  private final Context context;
  private final BooleanSupplier electing;
  private final NavigableSet<Timer> timers =
      new TreeSet<>(
          Comparator.<Timer>comparingLong(timer -> timer.time)
              .thenComparingLong(timer -> timer.order));
  private final Deque<Advance> advances = new ArrayDeque<>();
  private final AtomicLong order = new AtomicLong();
  private final AtomicInteger holds = new AtomicInteger();
  private volatile long time;
  private volatile boolean manual;

  /**
   * Creates a clock.
   *
   * @param electing whether a job is about to be elected, which takes real time
   */
  FakeClock(Context context, BooleanSupplier electing) {
    this.context = context;
    this.electing = electing;
  }

  @Override
  public long now() {
    return manual ? time : SYSTEM.now();
  }

  @Override
  public Runnable at(Scheduler unused, long due, Runnable action) {
    Timer timer = new Timer(due, order.incrementAndGet(), action);
    change(
        () -> {
          timers.add(timer);
          if (!manual) {
            timer.cancelSystemTimer = SYSTEM.at(new ContextScheduler(), due, () -> fire(timer));
          }
        });
    return () ->
        change(
            () -> {
              timers.remove(timer);
              timer.cancelSystemTimer.run();
            });
  }

  @Override
  public Runnable hold() {
    holds.incrementAndGet();
    return () -> {
      if (holds.decrementAndGet() == 0 && manual) {
        later(this::proceed);
      }
    };
  }

  Future<Instant> advance(long millis) {
    Promise<Instant> done = Promise.promise();
    change(
        () -> {
          if (!manual) {
            timers.forEach(timer -> timer.cancelSystemTimer.run());
            time = SYSTEM.now();
            manual = true;
          }
          long from = advances.isEmpty() ? time : advances.getLast().until;
          advances.add(new Advance(from + millis, done));
        });
    return Contexts.onCurrent(context.owner(), done.future());
  }

  private void change(Runnable change) {
    Runnable release = hold();
    later(
        () -> {
          change.run();
          release.run();
        });
  }

  private void later(Runnable task) {
    context.runOnContext(_ -> task.run());
  }

  private void proceed() {
    while (holds.get() == 0) {
      boolean elects = !advances.isEmpty() && electing.getAsBoolean();
      if (holds.get() > 0) {
        return; // A job has just been elected.
      }
      if (elects) {
        Runnable release = hold();
        context.owner().setTimer(1, _ -> release.run());
        return;
      }
      long until = advances.isEmpty() ? time : advances.getFirst().until;
      if (!timers.isEmpty() && timers.first().time <= until) {
        time = Math.max(time, timers.first().time);
        fire(timers.first());
      } else if (advances.isEmpty()) {
        return;
      } else {
        time = until;
        advances.removeFirst().done.complete(Instant.ofEpochMilli(until));
      }
    }
  }

  private void fire(Timer timer) {
    timers.remove(timer);
    timer.action.run();
  }
}
