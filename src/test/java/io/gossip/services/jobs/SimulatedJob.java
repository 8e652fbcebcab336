package io.gossip.services.jobs;

import io.gossip.member.internal.Problem;
import io.gossip.services.Failure;
import io.gossip.services.PartialHost;
import io.gossip.services.ServiceLock;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The runners of one job, with their record and lock, in simulated time. */
final class SimulatedJob {
  /** A multiple of every period in the tests. */
  static final long START = 20_000 * 86_400_000L;

  private record Event(long at, long order, Runnable action) {}

  /** What the application sees of a run. Its start is on its member's clock. */
  static final class Execution {
    final Member member;
    final long due;
    final long token;
    final long start;
    boolean ended;
    boolean failed;

    /** Whether anything has happened that allows a repetition. */
    boolean interrupted;

    Execution(Member member, long due, long token) {
      this.member = member;
      this.due = due;
      this.token = token;
      this.start = member.wallTime();
    }

    @Override
    public String toString() {
      return "due %d at %d on %s".formatted(due - START, start - START, member.name);
    }
  }

  final List<Execution> executions = new ArrayList<>();
  final List<String> log = new ArrayList<>();
  final Random random;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private final Deque<Member.Hold> lockQueue = new ArrayDeque<>();
  long now = START;
  @Nullable String stored;
  boolean dataAvailable = true;
  double callFailures;
  LongSupplier runMillis = () -> 100;
  Supplier<@Nullable Throwable> outcome = () -> null;
  Consumer<Execution> onStart = _ -> {};
  Consumer<Member> onGrant = _ -> {};
  private long order;
  private long lastToken;
  private int members;

  SimulatedJob(long seed) {
    random = new Random(seed);
  }

  void after(long millis, Runnable action) {
    events.add(new Event(now + Math.max(0, millis), order++, action));
  }

  void runFor(long millis) {
    long end = now + millis;
    while (!events.isEmpty() && events.element().at <= end) {
      Event event = events.remove();
      now = event.at;
      event.action.run();
    }
    now = end;
  }

  /** The due times of the runs so far, in seconds since the start. */
  List<Long> dueSeconds() {
    return executions.stream().map(each -> (each.due - START) / 1_000).toList();
  }

  Member offer(Schedule schedule, long clockOffset) {
    return new Member("m" + members++, schedule, clockOffset);
  }

  Member lead(Schedule schedule) {
    Member member = offer(schedule, 0);
    member.runner.activate();
    return member;
  }

  private void grantLock() {
    Member.Hold first = lockQueue.peek();
    if (first != null && first.token == 0) {
      first.token = ++lastToken;
      first.granted.run();
      onGrant.accept(first.owner());
    }
  }

  final class Member implements JobRunner.Work {
    final String name;
    final JobRunner runner;
    private final long clockOffset;
    private boolean crashed;

    /** Whether the member may have lost its lock since it last asked for it. */
    boolean expelled;

    private long pausedUntil;

    private Member(String name, Schedule schedule, long clockOffset) {
      this.name = name;
      this.clockOffset = clockOffset;
      runner = new JobRunner(PartialHost.of(this), "report", schedule, this);
      runner.start(() -> name);
    }

    List<Problem> problems(boolean vacant) {
      return runner.status().problems(wallTime(), vacant);
    }

    void crash() {
      crashed = true;
      expel();
    }

    /** Unlike a crash, this excuses no repetition. */
    void exit() {
      crashed = true;
      lockQueue.removeIf(hold -> hold.owner() == this);
      grantLock();
    }

    /** The cluster declares the member failed, and it continues afterwards. */
    void pause(long millis) {
      pausedUntil = Math.max(pausedUntil, now + millis);
      expel();
    }

    private void expel() {
      expelled = true;
      JobRecord.Run open = stored == null ? null : JobRecord.decode(stored).running();
      executions.stream()
          .filter(each -> each.member == this)
          .filter(each -> !each.ended || (open != null && open.token() == each.token))
          .forEach(each -> each.interrupted = true);
      lockQueue.removeIf(hold -> hold.owner() == this);
      grantLock();
    }

    private void later(long millis, Runnable action) {
      after(
          millis,
          () -> {
            if (now < pausedUntil) {
              later(pausedUntil - now, action);
            } else if (!crashed) {
              action.run();
            }
          });
    }

    /** A failed call takes effect in half of the cases, and possibly after its failure. */
    private <T> void call(Supplier<T> effect, Consumer<T> done, Consumer<Failure> failed) {
      if (!dataAvailable || random.nextDouble() < callFailures) {
        if (dataAvailable && random.nextBoolean()) {
          after(
              random.nextInt(2_000),
              () -> {
                var _ = effect.get();
              });
        }
        later(1_000, () -> failed.accept(new Failure(Failure.NO_ANSWER, "no quorum")));
        return;
      }
      after(
          1 + random.nextInt(10),
          () -> {
            T result = effect.get();
            later(1 + random.nextInt(10), () -> done.accept(result));
          });
    }

    long wallTime() {
      return now + clockOffset;
    }

    boolean stopping() {
      return false;
    }

    Runnable at(long time, Runnable action) {
      boolean[] cancelled = {false};
      if (time != Schedule.NEVER) {
        later(
            time - wallTime(),
            () -> {
              if (!cancelled[0]) {
                action.run();
              }
            });
      }
      return () -> cancelled[0] = true;
    }

    void get(String map, String key, Consumer<@Nullable String> done, Consumer<Failure> failed) {
      call(() -> stored, done, failed);
    }

    void compareAndSet(
        String map,
        String key,
        @Nullable String expected,
        String value,
        Consumer<Boolean> done,
        Consumer<Failure> failed) {
      call(
          () -> {
            boolean matches = Objects.equals(stored, expected);
            stored = matches ? value : stored;
            return matches;
          },
          done,
          failed);
    }

    void lock(String lock, long waitMillis, Consumer<ServiceLock> done, Consumer<Failure> failed) {
      expelled = false;
      Hold hold = new Hold();
      hold.granted = () -> later(1 + random.nextInt(10), () -> done.accept(hold));
      later(
          waitMillis,
          () -> {
            if (hold.token == 0) {
              lockQueue.remove(hold);
              failed.accept(new Failure(Failure.NO_ANSWER, "timed out"));
            }
          });
      if (dataAvailable) {
        lockQueue.add(hold);
        grantLock();
      }
    }

    @Override
    public void run(long due, long token, Consumer<@Nullable Throwable> ended) {
      Execution execution = new Execution(this, due, token);
      execution.interrupted = expelled;
      onStart.accept(execution);
      executions.add(execution);
      later(
          runMillis.getAsLong(),
          () -> {
            Throwable failure = outcome.get();
            execution.ended = true;
            execution.failed = failure != null;
            execution.interrupted |= failure != null && !runner.status().active();
            ended.accept(failure);
          });
    }

    void log(Level level, String message, @Nullable Throwable cause) {
      log.add(level + " " + message);
    }

    private final class Hold implements ServiceLock {
      long token;
      Runnable granted = () -> {};

      Member owner() {
        return Member.this;
      }

      @Override
      public long token() {
        return token;
      }

      @Override
      public void check(Consumer<Boolean> held, Consumer<Failure> failed) {
        call(() -> lockQueue.peek() == this, held, failed);
      }

      @Override
      public void release() {
        after(
            random.nextInt(10),
            () -> {
              lockQueue.remove(this);
              grantLock();
            });
      }
    }
  }
}
