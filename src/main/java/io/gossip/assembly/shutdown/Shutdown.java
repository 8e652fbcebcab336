package io.gossip.assembly.shutdown;

import static io.gossip.assembly.shutdown.Shutdown.Reason.CLOSE;
import static io.gossip.assembly.shutdown.Shutdown.Reason.LEAVE;
import static io.gossip.assembly.shutdown.Shutdown.Reason.MAINTENANCE;
import static io.gossip.assembly.shutdown.Shutdown.Reason.UNDEPLOY;

import io.gossip.services.Scheduler;
import io.gossip.services.keyed.Departure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The order in which a member stops. It has no clock or thread of its own, so that the simulation
 * runs it too. An instance runs once.
 */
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
   * @param release completes {@code LocalMember.peerEnded}, for which the store waits
   */
  public record PeerSteps(
      Supplier<Future<?>> handOverSharedData,
      Supplier<Future<Void>> announce,
      Supplier<Future<?>> release) {
    public PeerSteps(Supplier<Future<Void>> announce) {
      this(Future::succeededFuture, announce, Future::succeededFuture);
    }
  }

  /** What the application runs on the member. Each call lists what runs at that moment. */
  public interface Services {
    List<? extends Singleton> singletons();

    /** Returns equal objects for the same service. They report on the shutdown's thread. */
    List<? extends Departure.Service> keyed();

    /** Begins to turn other nodes away from the event bus consumers. */
    List<? extends Consumers> divertSenders();
  }

  /** An offer to run a singleton. */
  public interface Singleton {
    /** Stops its instance, and stays out of the election until the given future completes. */
    Future<Void> suspend(Future<?> until);

    /** Stops its instance, and withdraws for good. */
    Future<Void> end();

    /** Completes once an instance that was told to stop has no more requests to answer. */
    Future<Void> drained();
  }

  /** Event bus consumers that are about to stop. */
  public interface Consumers {
    /** Succeeds on any thread when they are idle, or at their time limit. */
    Future<Void> idle();

    /** Waits like {@link #idle}, then warns of the remaining requests and abandons them. */
    Future<Void> finish();
  }

  /** Slow requests must not use up the grace period in which the keys can still be saved. */
  private static final long MAX_KEYS_WAIT_MILLIS = 2_000;

  private final Reason reason;
  private final Services services;
  private final PeerSteps peer;
  private final Executor thread;
  private final Scheduler scheduler;
  private final Departure keyed;
  private final Promise<Void> announced = Promise.promise();
  private Future<?> previous = Future.succeededFuture();
  private Future<?> singletonsStopped = Future.succeededFuture();
  private List<? extends Consumers> drains = List.of();

  /**
   * Creates a shutdown.
   *
   * @param scheduler is used only on the given thread
   */
  public Shutdown(
      Reason reason, Services services, PeerSteps peer, Executor thread, Scheduler scheduler) {
    this.reason = reason;
    this.services = services;
    this.peer = peer;
    this.thread = thread;
    this.scheduler = scheduler;
    this.keyed = new Departure(scheduler, services::keyed);
  }

  /** Runs the steps, and fails only if the announcement does. */
  public Future<Void> run() {
    step(this::divertSenders, CLOSE);
    // Each singleton answers its requests first. It does not wait for the other consumers, whose
    // requests may be waiting for its successor.
    step(this::beginToStopSingletons, CLOSE, UNDEPLOY, LEAVE);
    step(this::awaitRequestsInProgress, CLOSE, UNDEPLOY, LEAVE);
    step(() -> Future.join(onKeyed(keyed::drain), singletonsStopped), CLOSE, UNDEPLOY, LEAVE);
    // Only now, because singletons and keys can send requests while they stop.
    step(() -> onKeyed(keyed::awaitRequests), CLOSE);
    step(() -> onKeyed(keyed::endRequests), UNDEPLOY, LEAVE);
    step(() -> Future.join(drains.stream().map(Consumers::finish).toList()), CLOSE);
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
    drains = services.divertSenders();
    return Future.succeededFuture();
  }

  private Future<Void> beginToStopSingletons() {
    singletonsStopped =
        Future.join(
            services.singletons().stream()
                .map(offer -> reason == CLOSE ? offer.end() : offer.suspend(announced.future()))
                .toList());
    return Future.succeededFuture();
  }

  /** These requests may need keys, which no other member serves if this is the last. */
  private Future<?> awaitRequestsInProgress() {
    Stream<Future<?>> ofSingletons = services.singletons().stream().map(Singleton::drained);
    Future<?> answered =
        Future.join(Stream.concat(ofSingletons, drains.stream().map(Consumers::idle)).toList());
    return answered.isComplete()
        ? answered
        : onThread(
            done -> {
              scheduler.after(MAX_KEYS_WAIT_MILLIS, done);
              answered.onComplete(ended -> done.run());
            });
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
    return services.keyed().isEmpty() ? Future.succeededFuture() : onThread(action);
  }

  /** Completes when the action first calls its argument. */
  private Future<Void> onThread(Consumer<Runnable> action) {
    return Future.future(done -> thread.execute(() -> action.accept(done::tryComplete)));
  }
}
