package io.gossip.services.jobs;

import io.gossip.services.ServiceHost;
import io.gossip.services.singleton.CandidateOffer;
import io.gossip.services.singleton.Grant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Activates a job's runner while its offer runs the job's singleton. */
public final class JobService implements CandidateOffer.Service {
  /** A job needs shared data, so it never waits as a minority. */
  public static final CandidateOffer.Terms TERMS = new CandidateOffer.Terms(true, 1_000, 0);

  /**
   * How long a stop waits for the current run, whose lock keeps others from starting afterwards.
   */
  private static final long STOP_MILLIS = 20_000;

  private final ServiceHost host;
  private final JobRunner runner;
  private Runnable end = () -> {};

  /** Takes the runner's host, whose tasks keep a test from advancing the job's clock. */
  public JobService(ServiceHost host, JobRunner runner) {
    this.host = host;
    this.runner = runner;
  }

  @Override
  public void admitted(Supplier<String> member) {
    host.later(() -> runner.start(member));
  }

  @Override
  public void start(Grant grant, Consumer<String> started, Consumer<Optional<Throwable>> ended) {
    end = () -> ended.accept(Optional.empty());
    host.later(
        () -> {
          runner.activate();
          started.accept("");
        });
  }

  @Override
  public void stop() {
    Runnable ended = host.within(STOP_MILLIS, end);
    host.later(() -> runner.deactivate(ended));
  }
}
