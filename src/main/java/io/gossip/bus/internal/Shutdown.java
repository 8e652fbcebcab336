package io.gossip.bus.internal;

import static io.gossip.bus.internal.Shutdown.Reason.CLOSE;
import static io.gossip.bus.internal.Shutdown.Reason.LEAVE;
import static io.gossip.bus.internal.Shutdown.Reason.MAINTENANCE;
import static io.gossip.bus.internal.Shutdown.Reason.UNDEPLOY;

import io.gossip.bus.internal.LocalServices.Singleton;
import io.gossip.keyed.Departure;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The order in which a member stops. An instance runs once. */
@NullMarked
public final class Shutdown {
  /** Why the member stops. */
  public enum Reason {
    /** Vert.x closes, and has not stopped any verticle yet. {@link #UNDEPLOY} follows. */
    CLOSE,
    /** The peer's verticle or the cluster manager ends. */
    UNDEPLOY,
    /** The peer leaves the cluster, and may rejoin. */
    LEAVE,
    /** A maintenance window changes. Keyed services follow its announcement; singletons stay. */
    MAINTENANCE
  }

  /**
   * The steps that the owner of the peer carries out, on any thread.
   *
   * @param announce tells the other members of the leave or the maintenance window
   * @param release completes {@link LocalMember#peerEnded}, for which the store waits
   */
  public record PeerSteps(
      Supplier<Future<?>> handOverSharedData,
      Supplier<Future<Void>> announce,
      Supplier<Future<?>> release) {
    public PeerSteps(Supplier<Future<Void>> announce) {
      this(Future::succeededFuture, announce, Future::succeededFuture);
    }
  }

  /** Slow requests must not use up the grace period in which the keys can still be saved. */
  private static final long MAX_KEYS_WAIT_MILLIS = 2_000;

  private final Reason reason;
  private final Collection<LocalServices> services;
  private final PeerSteps peer;
  private final Executor thread;
  private final Departure keyed = new Departure(new ContextScheduler(), this::keyedServices);
  private final Promise<Void> announced = Promise.promise();
  private Future<?> previous = Future.succeededFuture();
  private Future<?> singletonsStopped = Future.succeededFuture();
  private List<Drain> drains = List.of();

  Shutdown(Vertx vertx, Reason reason, Collection<LocalServices> services, PeerSteps peer) {
    this.reason = reason;
    this.services = services;
    this.peer = peer;
    Context context = Contexts.detached(vertx);
    this.thread = task -> context.runOnContext(now -> task.run());
  }

  Future<Void> run() {
    step(this::divertSenders, CLOSE);
    // Each singleton answers its requests first. It does not wait for the other consumers, whose
    // requests may be waiting for its successor.
    step(this::beginToStopSingletons, CLOSE, UNDEPLOY, LEAVE);
    step(this::awaitRequestsInProgress, CLOSE, UNDEPLOY, LEAVE);
    step(() -> Future.join(onKeyed(keyed::drain), singletonsStopped), CLOSE, UNDEPLOY, LEAVE);
    // Only now, because singletons and keys can send requests while they stop.
    step(() -> onKeyed(keyed::awaitRequests), CLOSE);
    step(() -> onKeyed(keyed::endRequests), UNDEPLOY, LEAVE);
    step(() -> Future.join(drains.stream().map(Drain::finish).toList()), CLOSE);
    // The Raft group can replace a voter only while that voter is a member.
    step(peer.handOverSharedData, UNDEPLOY);
    step(this::announce, UNDEPLOY, LEAVE, MAINTENANCE);
    step(this::resumeKeyed, UNDEPLOY, LEAVE);
    step(peer.release, UNDEPLOY);
    return previous.transform(
        last -> reason == CLOSE ? Future.succeededFuture() : announced.future());
  }

  /** Appends a step for the given reasons. It runs even if the previous step has failed. */
  private void step(Supplier<Future<?>> action, Reason... reasons) {
    if (List.of(reasons).contains(reason)) {
      previous = previous.transform(ended -> action.get().mapEmpty());
    }
  }

  private Future<Void> divertSenders() {
    drains =
        services.stream()
            .flatMap(each -> each.requests().cluster().stream())
            .flatMap(cluster -> cluster.drainNode().stream())
            .toList();
    return Future.succeededFuture();
  }

  private Future<Void> beginToStopSingletons() {
    singletonsStopped =
        Future.join(
            services.stream()
                .flatMap(each -> each.singletons.stream())
                .map(offer -> reason == CLOSE ? offer.end() : offer.suspend(announced.future()))
                .toList());
    return Future.succeededFuture();
  }

  /** These requests may need keys, which no other member serves if this is the last. */
  private Future<?> awaitRequestsInProgress() {
    Stream<Future<?>> ofSingletons =
        services.stream().flatMap(each -> each.singletons.stream()).map(Singleton::drained);
    return Future.join(Stream.concat(ofSingletons, drains.stream().map(Drain::idle)).toList())
        .timeout(MAX_KEYS_WAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  private Future<Void> announce() {
    return Future.succeededFuture(peer.announce).compose(Supplier::get).onComplete(announced);
  }

  /** The services serve again if the peer rejoins or is deployed again. */
  private Future<Void> resumeKeyed() {
    thread.execute(keyed::end);
    return Future.succeededFuture();
  }

  private Future<Void> onKeyed(Consumer<Runnable> action) {
    return keyedServices().isEmpty()
        ? Future.succeededFuture()
        : Future.future(done -> thread.execute(() -> action.accept(done::complete)));
  }

  private List<Departure.Service> keyedServices() {
    return services.stream()
        .flatMap(each -> each.keyed.values().stream())
        .map(service -> service.departing(thread))
        .toList();
  }
}
