package io.gossip.services.keyed;

import io.gossip.services.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Takes all keyed services of a process through one close or leave. Any of them can send requests
 * to any other until it has drained, and a response can lead to a further request, so they must
 * wait together. Single-threaded.
 *
 * <p>Before a close, call {@link #awaitRequests}. Before a leave, call {@link #drain} while other
 * work stops, then {@link #endRequests}, and {@link #end} after the leave.
 */
public final class Departure {
  /** An application that keeps sending must not keep its member from leaving. */
  private static final int MAX_ROUNDS = 20;

  private static final long MAX_FOLLOW_UP_MILLIS = 10_000;

  /** One service. Its callbacks must run on the departure's thread. */
  public interface Service {
    /** Gives up all keys until {@link #endDrain}, and reports when they are handed over. */
    void drain(Runnable done);

    /**
     * Waits for the requests that have been made so far.
     *
     * @param done receives true if no other is pending, and none has only just ended
     */
    void awaitRequests(Consumer<Boolean> done);

    /** Fails new requests as NOT_RUN until {@link #endDrain}. */
    void refuseRequests();

    void endDrain();
  }

  private final Scheduler scheduler;
  private final Supplier<List<? extends Service>> services;
  private final List<Service> drained = new ArrayList<>();

  /**
   * Creates a departure.
   *
   * @param services returns the current services; a release may be the first to use one
   */
  public Departure(Scheduler scheduler, Supplier<List<? extends Service>> services) {
    this.scheduler = scheduler;
    this.services = services;
  }

  /** Drains the services that have not been drained yet. */
  public void drain(Runnable done) {
    List<Service> added = new ArrayList<>(services.get());
    added.removeAll(drained);
    drained.addAll(added);
    Join join = new Join(added.size(), all -> done.run());
    added.forEach(service -> service.drain(() -> join.accept(true)));
  }

  /**
   * Drains, and waits for the requests made until then and, for a limited time, for those that
   * follow them.
   */
  public void awaitRequests(Runnable done) {
    settle(quiet -> done.run());
  }

  /** Like {@link #awaitRequests}. If requests keep coming, it refuses them and awaits the last. */
  public void endRequests(Runnable done) {
    settle(
        quiet -> {
          if (quiet) {
            done.run();
          } else {
            drained.forEach(Service::refuseRequests);
            round(any -> done.run());
          }
        });
  }

  /** Lets the services serve again, should the member rejoin. */
  public void end() {
    drained.forEach(Service::endDrain);
    drained.clear();
  }

  private void settle(Consumer<Boolean> done) {
    round(quiet -> follow(quiet, MAX_ROUNDS, scheduler.now() + MAX_FOLLOW_UP_MILLIS, done));
  }

  private void follow(boolean quiet, int rounds, long deadline, Consumer<Boolean> done) {
    if (quiet || rounds == 0 || scheduler.now() >= deadline) {
      done.accept(quiet);
    } else {
      scheduler.after(
          KeyedEndpoint.TICK_MILLIS, () -> round(next -> follow(next, rounds - 1, deadline, done)));
    }
  }

  private void round(Consumer<Boolean> done) {
    drain(
        () -> {
          // A service that was first used during this round has requests that nobody has awaited.
          Join join =
              new Join(
                  drained.size(),
                  quiet -> done.accept(quiet && drained.containsAll(services.get())));
          List.copyOf(drained).forEach(service -> service.awaitRequests(join));
        });
  }

  /** Collects a number of answers, and passes on whether all were true. */
  private static final class Join implements Consumer<Boolean> {
    private final Consumer<Boolean> done;
    private int missing;
    private boolean all = true;

    Join(int answers, Consumer<Boolean> done) {
      this.done = done;
      this.missing = answers;
      if (answers == 0) {
        done.accept(true);
      }
    }

    @Override
    public void accept(Boolean answer) {
      all &= answer;
      if (--missing == 0) {
        done.accept(all);
      }
    }
  }
}
