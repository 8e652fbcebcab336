package io.gossip.app;

import io.gossip.assembly.LocalJob;
import io.gossip.assembly.LocalMember;
import io.gossip.assembly.LocalServices;
import io.gossip.assembly.MemberClock;
import io.gossip.assembly.OfferVerticle;
import io.gossip.assembly.RunningServices;
import io.gossip.client.Registration;
import io.gossip.isolation.Contexts;
import io.gossip.services.ServiceLog;
import io.gossip.services.jobs.JobRunner;
import io.gossip.services.jobs.Schedule;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One call of {@code Gossip.schedule}, whose job runs on the context of its caller. */
final class JobOffer implements JobRunner.Work {
  private static final ServiceLog LOG = LocalServices.logOf(ScheduledJob.class);

  private final Context caller;
  private final ScheduledJob job;
  private final Promise<LocalJob> offered = Promise.promise();

  private JobOffer(Context caller, ScheduledJob job) {
    this.caller = caller;
    this.job = job;
  }

  static Future<Registration> open(
      Vertx vertx,
      String address,
      MemberClock clock,
      String name,
      Schedule schedule,
      ScheduledJob job) {
    // A request's context must not stay with all later runs.
    JobOffer work = new JobOffer(Contexts.root(vertx.getOrCreateContext()), job);
    RunningServices services = LocalMember.servicesIn(vertx, address).running();
    return OfferVerticle.open(
            vertx,
            () -> {
              LocalJob local = services.offerJob(name, schedule, clock, work, LOG);
              work.offered.complete(local);
              return local.offer();
            })
        // A closing Vert.x ends the offer itself.
        .map(offer -> () -> Contexts.closing(vertx) ? Future.succeededFuture() : offer.close());
  }

  @Override
  public void run(long due, long token, Consumer<@Nullable Throwable> ended) {
    Promise<Object> run = Promise.promise();
    // The offer has already waited for the run, whose timers and replies end with its verticle.
    Runnable removeHook =
        Contexts.onUndeploy(
            caller,
            () ->
                offered
                    .future()
                    .onSuccess(LocalJob::abandon)
                    .onSuccess(_ -> run.tryFail("the verticle of the job was undeployed")));
    run.future().onComplete(_ -> removeHook.run()).onComplete((_, cause) -> ended.accept(cause));
    caller.runOnContext(
        _ -> {
          try {
            Future<?> result = job.run(Instant.ofEpochMilli(due), token);
            Objects.requireNonNull(result, "the job must return a future, was null")
                .onComplete(_ -> run.tryComplete(), run::tryFail);
          } catch (Throwable failure) {
            run.tryFail(failure);
          }
        });
  }
}
