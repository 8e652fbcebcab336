package io.gossip.bus.internal;

import static io.gossip.bus.internal.Shutdown.Reason.CLOSE;
import static io.gossip.bus.internal.Shutdown.Reason.LEAVE;
import static io.gossip.bus.internal.Shutdown.Reason.MAINTENANCE;
import static io.gossip.bus.internal.Shutdown.Reason.UNDEPLOY;

import io.gossip.keyed.Departure;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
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

  private final Reason reason;
  private final Collection<LocalServices> services;
  private final PeerSteps peer;
  private final Executor thread;
  private final Departure keyed = new Departure(new ContextScheduler(), this::keyedServices);
  private final Promise<Void> announced = Promise.promise();
  private Future<?> previous = Future.succeededFuture();

  Shutdown(Vertx vertx, Reason reason, Collection<LocalServices> services, PeerSteps peer) {
    this.reason = reason;
    this.services = services;
    this.peer = peer;
    Context context = Contexts.detached(vertx);
    this.thread = task -> context.runOnContext(now -> task.run());
  }

  Future<Void> run() {
    step(() -> Future.join(stopSingletons(), onKeyed(keyed::drain)), CLOSE, UNDEPLOY, LEAVE);
    // Only now, because singletons and keys can send requests while they stop.
    step(() -> onKeyed(keyed::awaitRequests), CLOSE);
    step(() -> onKeyed(keyed::endRequests), UNDEPLOY, LEAVE);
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

  private Future<?> stopSingletons() {
    return Future.join(
        services.stream()
            .flatMap(each -> each.singletons.stream())
            .map(offer -> reason == CLOSE ? offer.end() : offer.suspend(announced.future()))
            .toList());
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
