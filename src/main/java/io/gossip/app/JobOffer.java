package io.gossip.app;

import io.gossip.assembly.LocalJobs;
import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberClock;
import io.gossip.client.GossipClient;
import io.gossip.client.Registration;
import io.gossip.client.SingletonDeployment;
import io.gossip.client.SingletonOptions;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Problem;
import io.gossip.services.jobs.JobRecord;
import io.gossip.services.jobs.JobRunner;
import io.gossip.services.jobs.JobStatus;
import io.gossip.services.jobs.Schedule;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code Gossip.schedule}. Its runner is active while a {@link Turn} is deployed, which
 * the job's singleton decides. Thread-safe.
 */
final class JobOffer implements Registration, LocalJobs.Offer {
  private final Vertx vertx;
  private final JobHost host;
  private final JobRunner runner;
  private final Runnable unlist;
  private final Runnable removeHook;
  private volatile @Nullable SingletonDeployment singleton;
  private volatile Registration turns = Future::succeededFuture;
  private @Nullable Future<Void> closed;

  private JobOffer(Context caller, String address, JobHost host, JobRunner runner) {
    this.vertx = caller.owner();
    this.host = host;
    this.runner = runner;
    host.later(runner::start);
    this.unlist = LocalMember.servicesIn(vertx, address).addJob(this);
    this.removeHook = Contexts.onUndeploy(caller, this::verticleEnded);
  }

  static Future<Registration> open(
      Vertx vertx,
      String address,
      MemberClock clock,
      String name,
      Schedule schedule,
      ScheduledJob job) {
    // A request's context must not stay with all later runs.
    Context caller = Contexts.root(vertx.getOrCreateContext());
    GossipClient client = GossipClient.create(vertx, address);
    return client
        .self()
        .compose(
            self -> {
              JobHost host = new JobHost(caller, address, clock, name, job);
              JobOffer offer =
                  new JobOffer(
                      caller, address, host, new JobRunner(host, name, self.name(), schedule));
              Future<?> offered =
                  LocalMember.of(vertx, address).fake()
                      ? offer.activate()
                      : offer.compete(client, name);
              return offered.onFailure(_ -> offer.close()).<Registration>map(offer);
            });
  }

  private Future<?> compete(GossipClient client, String name) {
    return client
        .singleton(JobRecord.PREFIX + name, Turn::new)
        .andThen(
            (offered, _) -> {
              if (offered != null) {
                singleton = offered;
                turns = offered;
              }
            });
  }

  /**
   * An election takes real time, which a test with a fake would have to wait for. The job's lock
   * keeps the offers apart without it.
   */
  private Future<?> activate() {
    Turn turn = new Turn();
    Deployable bounded =
        new Deployable() {
          @Override
          public Future<?> deploy(Context context) {
            return turn.deploy(context);
          }

          @Override
          public Future<?> undeploy(Context context) {
            return turn.undeploy(context)
                .timeout(SingletonOptions.DEFAULT_STOP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .otherwiseEmpty();
          }
        };
    return vertx
        .deployVerticle(bounded)
        .map(id -> turns = () -> vertx.undeploy(id).otherwiseEmpty());
  }

  @Override
  public JobStatus status() {
    return runner.status();
  }

  @Override
  public List<Problem> problems() {
    SingletonDeployment offered = singleton;
    return status().problems(host.now(), offered != null && offered.member().isEmpty());
  }

  @Override
  public synchronized Future<Void> close() {
    if (Contexts.closing(vertx)) {
      return closed == null ? Future.succeededFuture() : closed; // Vert.x ends the offer.
    }
    if (closed == null) {
      host.later(
          () -> {
            runner.close();
            runner.deactivate(removeHook);
          });
      closed = turns.close().andThen(_ -> unlist.run());
    }
    return closed;
  }

  /** The turn, which is a child of the verticle, has already waited for the run. */
  private Future<?> verticleEnded() {
    unlist.run();
    host.later(
        () -> {
          runner.abandon();
          host.abandonRun();
        });
    return Future.succeededFuture();
  }

  private final class Turn implements Deployable {
    @Override
    public Future<?> deploy(Context context) {
      host.later(runner::activate);
      return Future.succeededFuture();
    }

    @Override
    public Future<?> undeploy(Context context) {
      Promise<Void> idle = Contexts.promise(context);
      host.later(() -> runner.deactivate(idle::complete));
      return idle.future();
    }
  }
}
