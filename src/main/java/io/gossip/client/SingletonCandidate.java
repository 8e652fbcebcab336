package io.gossip.client;

import io.gossip.bus.internal.Contexts;
import io.gossip.bus.internal.PeerLifecycle;
import io.gossip.bus.internal.ServiceStats;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.bus.internal.SingletonMarker.Phase;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this member runs a singleton verticle. Only the leader of the singleton's task
 * starts an instance, and it withdraws from the election only after the instance has ended.
 *
 * <p>With consensus, an instance lasts as long as its mandate. Without it, the mandate moves to any
 * lower name that joins, so the instance outlasts it and the new leader waits: see {@link
 * SingletonClaim}. If two instances meet after a partition, the older one stops.
 *
 * <p>Everything runs on a context outside the caller's deployment, which keeps renewing the mandate
 * while that deployment ends.
 */
@NullMarked
final class SingletonCandidate {
  private static final Logger LOG = LoggerFactory.getLogger(SingletonDeployment.class);

  /** The pause after a failure doubles this many times. */
  private static final int MAX_DOUBLINGS = 6;

  private final Context context;
  private final GossipClient client;
  private final PeerLifecycle peer;
  private final String name;
  private final SingletonOptions options;
  private final Function<Mandate, ? extends Deployable> verticle;
  private final SingletonMarkers markers;
  private final Map<String, Boolean> running;

  /** Waiting for this member to have neither an instance nor a candidacy. */
  private final List<Promise<Void>> awaitingIdle = new ArrayList<>();

  private @Nullable Leadership leadership;
  private Future<?> withdrawal = Future.succeededFuture();
  private @Nullable Mandate mandate;
  private @Nullable SingletonClaim claim;
  private @Nullable Turn turn;
  private long term;
  private int failures;
  private boolean admitted;
  private boolean resting;
  private int leaves;
  private boolean closed;
  private volatile @Nullable String deploymentID;

  /** An instance and the mandate that it was started with. */
  private static final class Turn {
    final SingletonInstance instance;
    final Mandate mandate;
    boolean revoked;

    Turn(SingletonInstance instance, Mandate mandate) {
      this.instance = instance;
      this.mandate = mandate;
    }
  }

  SingletonCandidate(
      Vertx vertx,
      GossipClient client,
      String prefix,
      String name,
      SingletonOptions options,
      Function<Mandate, ? extends Deployable> verticle) {
    this.context = Contexts.detached(vertx);
    this.client = client;
    this.peer = PeerLifecycle.of(vertx, prefix);
    this.running = ServiceStats.singletons(vertx, prefix);
    this.name = name;
    this.options = options;
    this.verticle = verticle;
    this.markers = new SingletonMarkers(context, client, name, this::update);
  }

  void start() {
    context.runOnContext(now -> markers.start());
  }

  /** Makes this the member's candidate. Until then it only observes. */
  void admit() {
    change(() -> admitted = !closed);
  }

  Optional<String> deploymentID() {
    return Optional.ofNullable(deploymentID);
  }

  Optional<String> member() {
    return markers.running();
  }

  /** Stops the instance and stays out of the election until the given future completes. */
  Future<Void> suspend(Future<?> until) {
    Future<Void> idle = whenIdle(() -> leaves++);
    until.onComplete(done -> change(() -> leaves--));
    return idle;
  }

  /** Stops the instance and withdraws for good. Call it once. */
  Future<Void> close() {
    return whenIdle(() -> closed = true).compose(idle -> dismiss());
  }

  private Future<Void> dismiss() {
    if (admitted) {
      admitted = false;
      running.remove(name);
    }
    return markers.close();
  }

  private Future<Void> whenIdle(Runnable cause) {
    Promise<Void> idle = Promise.promise();
    change(
        () -> {
          cause.run();
          awaitingIdle.add(idle);
        });
    return idle.future();
  }

  private void change(Runnable change) {
    context.runOnContext(
        now -> {
          change.run();
          update();
        });
  }

  /** Takes the next step. Called after every change. */
  private void update() {
    boolean eligible = admitted && !closed && leaves == 0 && !resting && markers.selfLive();
    if (turn != null) {
      if (!turn.revoked && !(eligible && entitled(turn))) {
        turn.revoked = true;
        deploymentID = null;
        turn.instance.stop();
      }
    } else if (eligible) {
      compete();
    } else {
      withdraw();
    }
    if (admitted) {
      boolean exclusive = turn != null && turn.mandate instanceof Mandate.Agreed;
      markers.publish(new SingletonMarker(phase(), term, exclusive));
      running.put(name, phase() == Phase.RUNNING);
    }
    if (turn == null && leadership == null && withdrawal.isComplete()) {
      List<Promise<Void>> waiting = List.copyOf(awaitingIdle);
      awaitingIdle.clear();
      waiting.forEach(Promise::complete);
    }
  }

  private boolean entitled(Turn current) {
    return current.mandate instanceof Mandate.Agreed
        ? current.mandate.equals(mandate)
        : !(mandate instanceof Mandate.Agreed) && !markers.superseded(term);
  }

  private Phase phase() {
    if (turn == null) {
      return resting ? Phase.FAILED : claim == null ? Phase.STANDBY : Phase.CLAIMING;
    }
    if (turn.revoked || turn.instance.stopping()) {
      return Phase.STOPPING;
    }
    return deploymentID == null ? Phase.STARTING : Phase.RUNNING;
  }

  private void compete() {
    if (leadership == null && withdrawal.isComplete()) {
      Leadership entered = client.leader(SingletonMarker.PREFIX + name);
      leadership = entered;
      entered.onChange(
          changed -> {
            if (entered.equals(leadership)) {
              mandate = changed.orElse(null);
              update();
            }
          });
    }
    Mandate current = mandate;
    if (current instanceof Mandate.Likely) {
      if (claim == null) {
        claim = new SingletonClaim(context, client, peer, name, markers, this::update);
      }
      if (!claim.granted()) {
        return;
      }
    }
    claim = null;
    if (current != null) {
      begin(current);
    }
  }

  private void withdraw() {
    claim = null;
    mandate = null;
    if (leadership != null) {
      withdrawal = leadership.close();
      withdrawal.onComplete(done -> context.runOnContext(now -> update()));
      leadership = null;
    }
  }

  private void begin(Mandate granted) {
    term = Math.max(term, markers.highestTerm()) + 1;
    Turn begun = new Turn(new SingletonInstance(context, name, options), granted);
    turn = begun;
    Future<String> started = begun.instance.start(() -> verticle.apply(granted));
    started.onSuccess(
        id -> {
          LOG.info("Started singleton {}", name);
          failures = 0;
          deploymentID = begun.revoked ? null : id;
          update();
        });
    begun.instance.ended().onComplete(done -> change(() -> ended(begun, started.cause())));
  }

  private void ended(Turn ended, @Nullable Throwable startFailure) {
    turn = null;
    deploymentID = null;
    withdraw(); // the next instance needs a new mandate, and with it a greater token
    if (ended.revoked && startFailure == null) {
      LOG.info("Stopped singleton {}", name);
      return;
    }
    long pause = options.getRetryMillis() << Math.min(failures++, MAX_DOUBLINGS);
    LOG.error(
        "Singleton {} {}. Another member may take over; this one is a candidate again in {} ms",
        name,
        startFailure == null ? "was undeployed by the application" : "failed to start",
        pause,
        startFailure);
    resting = true;
    context.owner().setTimer(pause, due -> change(() -> resting = false));
  }
}
