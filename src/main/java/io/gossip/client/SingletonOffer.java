package io.gossip.client;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.LocalServices;
import io.gossip.assembly.shutdown.Shutdown;
import io.gossip.bus.FailureCode;
import io.gossip.config.input.OptionRule;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Printable;
import io.gossip.services.keyed.SharedDataRemedy;
import io.gossip.services.singleton.Candidate;
import io.gossip.services.singleton.Election;
import io.gossip.services.singleton.Marker;
import io.gossip.services.singleton.Move;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.shareddata.Lock;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Ties a {@link Candidate} to its caller, its Vert.x instance and its peer. The offer is deployed
 * as a child of the calling verticle, so the singleton stops before that verticle does.
 */
@NullMarked
final class SingletonOffer implements SingletonDeployment, Deployable, Shutdown.Singleton {
  private static final int MAX_NAME_BYTES = Election.MAX_TASK_BYTES - Marker.PREFIX.length();

  private final SingletonHost host;
  private final boolean exclusive;
  private final Vertx vertx;
  private final LocalServices services;
  private final String name;
  private final String lockName;
  private final SingletonVerticle instances;
  private final Candidate candidate;
  private final AtomicBoolean closing = new AtomicBoolean();
  private final Promise<Void> closed = Promise.promise();
  private volatile String id = "";

  SingletonOffer(
      SingletonHost host,
      String name,
      SingletonOptions options,
      Function<Mandate, ? extends Deployable> verticle) {
    int bytes = name.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > MAX_NAME_BYTES) {
      throw OptionRule.broken("name", "be 1 to " + MAX_NAME_BYTES + " bytes long", name);
    }
    String prefix = host.prefix();
    this.vertx = host.context().owner();
    this.services = LocalMember.servicesIn(vertx, prefix);
    this.name = name;
    this.lockName = prefix + " " + Marker.PREFIX + name;
    SingletonOptions copy = new SingletonOptions(options);
    this.host = host;
    this.exclusive = copy.isExclusive();
    this.instances =
        new SingletonVerticle(
            host.context(),
            services.requests(),
            name,
            copy,
            mandate -> verticle.apply(checked(mandate)));
    this.candidate =
        new Candidate(
            host, name, exclusive, copy.getRetryMillis(), copy.getTakeoverDelayMillis(), instances);
  }

  /** Only a fake grants an exclusive singleton a mandate without a token. */
  static long fence(Mandate mandate) {
    if (mandate instanceof Mandate.Agreed agreed) {
      return agreed.fence();
    }
    throw new IllegalStateException(
        "exclusiveSingleton needs a fencing token; call FakeGossip.enableConsensus() first");
  }

  /** An offer can precede the start of its member, so {@link #open} cannot always check this. */
  private Mandate checked(Mandate mandate) {
    if (exclusive && mandate instanceof Mandate.Likely && !host.member().fake()) {
      throw noSharedData();
    }
    return mandate;
  }

  private ReplyException noSharedData() {
    return FailureCode.CONFLICT.failure(
        "cannot run %s: an exclusive singleton requires shared data with fenced locks, and this member has none. %s"
            .formatted(Printable.of(name), SharedDataRemedy.of("SingletonOptions")));
  }

  Future<SingletonDeployment> open() {
    return exclusive && host.member().lacksSharedData()
        ? Future.failedFuture(noSharedData())
        : vertx.deployVerticle(this).map(this);
  }

  @Override
  public Future<?> deploy(Context context) {
    id = context.deploymentID();
    candidate.start();
    Runnable remove = services.addSingleton(this);
    closed.future().onComplete(done -> remove.run());
    // A member is one candidate. Further offers, such as those of other verticle instances, queue.
    vertx.sharedData().getLocalLockWithTimeout(lockName, Long.MAX_VALUE).onSuccess(this::admit);
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> suspend(Future<?> until) {
    Promise<Void> idle = Promise.promise();
    candidate.suspend(idle::complete);
    until.onComplete(done -> candidate.resume());
    return idle.future();
  }

  private void admit(Lock lock) {
    candidate.admit();
    Runnable unlist = services.addCandidate(name, candidate);
    closed.future().onComplete(done -> unlist.run()).onComplete(done -> lock.release());
  }

  @Override
  public Future<?> undeploy(Context context) {
    return end();
  }

  @Override
  public Future<Void> end() {
    if (closing.compareAndSet(false, true)) {
      candidate.close(
          Contexts.closing(vertx) ? Move.Reason.LEFT : Move.Reason.WITHDRAWN, closed::complete);
    }
    return closed.future();
  }

  @Override
  public Future<Void> drained() {
    return instances.drained();
  }

  @Override
  public Optional<String> deploymentID() {
    return candidate.deploymentID();
  }

  @Override
  public Optional<String> member() {
    return candidate.member();
  }

  @Override
  public Future<Void> close() {
    return closing.get() ? closed.future() : vertx.undeploy(id).transform(undeployed -> end());
  }
}
