package io.gossip.services.singleton;

import io.gossip.services.MinorityWait;
import io.gossip.services.Standing;
import io.gossip.services.calls.CallKind;
import io.gossip.services.singleton.Marker.Phase;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this member runs a singleton verticle. Only the leader of the singleton's task
 * starts an instance, and it withdraws from the election only after the instance has ended.
 *
 * <p>With consensus, an instance lasts as long as its mandate. Without it, the mandate moves to any
 * lower name that joins, so the instance outlasts it and the new leader waits: see {@link Claim}. A
 * leader in the minority {@linkplain MinorityWait waits} first. If two instances meet after a
 * partition, the one that the majority ran continues.
 *
 * <p>Its host must be outside the caller's deployment, so that it keeps renewing the mandate while
 * that deployment ends. The public methods may be called from any thread.
 */
public final class Candidate {
  /** The pause after a failure doubles this many times. */
  private static final int MAX_DOUBLINGS = 6;

  /** The singleton verticle on this member. It has at most one instance at a time. */
  public interface Service {
    /**
     * Starts an instance.
     *
     * @param started receives the ID of the deployment, unless the start fails
     * @param ended called when the instance has ended for any reason, with the cause if it failed
     *     to start
     */
    void start(Grant grant, Consumer<String> started, Consumer<Optional<Throwable>> ended);

    /** Stops the instance within a bounded time, after its start if that is in progress. */
    void stop();

    /** Keeps the stop, which may have begun, from waiting for the requests in progress. */
    default void skipDrain() {}

    /** Whether the instance is stopping, which it may do by itself. */
    default boolean stopping() {
      return false;
    }
  }

  private final Host host;
  private final String name;
  private final boolean consensus;
  private final long retryMillis;
  private final Service service;
  private final MinorityWait minorityWait;
  private final Overlaps overlaps;
  private final Markers markers;
  private final Vacancy vacancy;

  /** Waiting for this member to have neither an instance nor a candidacy. */
  private final List<Runnable> awaitingIdle = new ArrayList<>();

  private @Nullable Election election;
  private boolean withdrawing;
  private @Nullable Grant mandate;
  private @Nullable Claim claim;
  private @Nullable Turn turn;

  /** Why this member has stopped its last instance; null from the start of the next. */
  private Move.@Nullable Reason stopped;

  private Runnable cancelWait = () -> {};
  private boolean waitLogged;
  private long term;
  private int failures;
  private boolean admitted;
  private boolean resting;
  private int leaves;

  /** Why this candidate was closed; null while it is open. */
  private Move.@Nullable Reason closed;

  private volatile @Nullable String deploymentID;
  private volatile long startedAt;

  /** An instance and the mandate that it was started with. */
  private static final class Turn {
    final Grant mandate;
    final long start;
    boolean revoked;

    Turn(Grant mandate, long start) {
      this.mandate = mandate;
      this.start = start;
    }
  }

  /**
   * Creates a candidate, which does nothing before {@link #start}.
   *
   * @param consensus whether it uses shared data if the member has any
   * @param retryMillis the pause after a first failure
   * @param takeoverDelayMillis how long a minority waits without consensus
   */
  public Candidate(
      Host host,
      String name,
      boolean consensus,
      long retryMillis,
      long takeoverDelayMillis,
      Service service) {
    this.host = host;
    this.name = name;
    this.consensus = consensus;
    this.retryMillis = retryMillis;
    this.service = service;
    this.minorityWait = new MinorityWait(takeoverDelayMillis, host::seedSearch);
    this.overlaps = new Overlaps(name, warning -> host.log(Level.WARNING, warning, null));
    this.markers = new Markers(host, name, minorityWait, overlaps, this::update);
    this.vacancy =
        new Vacancy(
            host, host.calls().series(CallKind.SINGLETON_START, name), markers::inTransition);
  }

  /** Starts to observe the other candidates. */
  public void start() {
    host.later(markers::start);
  }

  /** Makes this the member's candidate. Until then it only observes. */
  public void admit() {
    change(() -> admitted = closed == null);
  }

  /** Returns the ID of the running instance. */
  public Optional<String> deploymentID() {
    return Optional.ofNullable(deploymentID);
  }

  /** Returns the member that runs the singleton in this member's view. */
  public Optional<String> member() {
    return markers.running();
  }

  /** Returns the time at which the instance on this member started, if one is running. */
  public OptionalLong runningSince() {
    return deploymentID == null ? OptionalLong.empty() : OptionalLong.of(startedAt);
  }

  /** Returns the last move in this member's view. */
  public Optional<Move> lastMove() {
    return markers.lastMove();
  }

  /**
   * Stops the instance and stays out of the election until {@link #resume} is called.
   *
   * @param idle called when another member can take over
   */
  public void suspend(Runnable idle) {
    whenIdle(() -> leaves++, idle);
  }

  /** Ends one suspension. */
  public void resume() {
    change(() -> leaves--);
  }

  /** Stops the instance and withdraws for good. Call it once. */
  public void close(Move.Reason reason, Runnable done) {
    whenIdle(() -> closed = reason, () -> dismiss(done));
  }

  private void dismiss(Runnable done) {
    admitted = false;
    markers.close(done);
  }

  private void whenIdle(Runnable cause, Runnable idle) {
    change(
        () -> {
          cause.run();
          awaitingIdle.add(idle);
        });
  }

  private void change(Runnable change) {
    host.later(
        () -> {
          change.run();
          update();
        });
  }

  /** Takes the next step. Called after every change. */
  private void update() {
    boolean candidate = admitted && closed == null && leaves == 0 && markers.selfLive();
    boolean eligible = candidate && !resting;
    if (turn != null) {
      boolean entitled = markers.selfLive() && entitled(turn);
      if (!entitled) {
        // Another instance may already be running.
        service.skipDrain();
      }
      if (!turn.revoked && !(eligible && entitled)) {
        turn.revoked = true;
        stopped = reasonToStop(turn);
        deploymentID = null;
        service.stop();
      }
    } else if (eligible) {
      compete();
    } else {
      withdraw();
    }
    if (admitted) {
      boolean exclusive = turn != null && turn.mandate.agreed();
      markers.publish(new Marker(phase(), term, exclusive, overlaps.evidence(), stopped));
    }
    vacancy.update(candidate && deploymentID == null && markers.running().isEmpty());
    if (turn == null && election == null && !withdrawing) {
      List<Runnable> waiting = List.copyOf(awaitingIdle);
      awaitingIdle.clear();
      waiting.forEach(Runnable::run);
    }
  }

  private Move.Reason reasonToStop(Turn current) {
    if (closed != null) {
      return closed;
    }
    if (leaves > 0 || !markers.selfLive()) {
      return Move.Reason.LEFT;
    }
    return current.mandate.agreed() ? Move.Reason.UNCONFIRMED : Move.Reason.SUPERSEDED;
  }

  private boolean entitled(Turn current) {
    return current.mandate.agreed()
        ? current.mandate.equals(mandate)
        : (mandate == null || !mandate.agreed()) && !markers.superseded(term);
  }

  private Phase phase() {
    if (turn == null) {
      return resting ? Phase.FAILED : claim == null ? Phase.STANDBY : Phase.CLAIMING;
    }
    if (turn.revoked || service.stopping()) {
      return Phase.STOPPING;
    }
    return deploymentID == null ? Phase.STARTING : Phase.RUNNING;
  }

  private void compete() {
    if (election == null && !withdrawing) {
      election = new Election(host, Marker.PREFIX + name, consensus, this::elected);
      election.start();
    }
    Grant current = mandate;
    if (current != null && !current.agreed()) {
      if (waitsForMajority()) {
        claim = null;
        return;
      }
      if (claim == null) {
        claim = new Claim(host, name, markers, minorityWait, this::update);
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

  /** Without this wait, a short partition would start a second instance on its smaller side. */
  private boolean waitsForMajority() {
    cancelWait.run();
    // The claim waits for the seeds, while it catches up with them.
    long now = host.now();
    long millis = minorityWait.standing(now) == Standing.SEEKING ? 0 : minorityWait.waitMillis(now);
    if (millis == 0) {
      waitLogged = false;
      return false;
    }
    cancelWait = host.after(millis, this::update);
    if (!waitLogged && !markers.occupied()) {
      waitLogged = true;
      host.log(
          Level.WARNING,
          ("Singleton %s waits %s ms before it starts here: %s, so this member may be cut off"
                  + " (takeoverDelayMillis)")
              .formatted(name, millis, minorityWait.describe()),
          null);
    }
    return true;
  }

  private void elected(Optional<Grant> grant) {
    if (election != null) {
      mandate = grant.orElse(null);
      update();
    }
  }

  private void withdraw() {
    claim = null;
    mandate = null;
    waitLogged = false;
    cancelWait.run();
    if (election != null) {
      withdrawing = true;
      election.close(() -> change(() -> withdrawing = false));
      election = null;
    }
  }

  private void begin(Grant granted) {
    // The minority starts last. With the highest term, it would stop the majority's instance.
    term =
        !granted.agreed() && minorityWait.outnumbered()
            ? Math.min(term, markers.lowestTerm()) - 1
            : Math.max(term, markers.highestTerm()) + 1;
    Turn begun = new Turn(granted, host.now());
    turn = begun;
    stopped = null;
    service.start(
        granted,
        id -> {
          host.log(Level.INFO, "Started singleton " + name, null);
          vacancy.started(begun.start);
          failures = 0;
          startedAt = host.now();
          overlaps.started(startedAt);
          deploymentID = begun.revoked ? null : id;
          update();
        },
        startFailure -> change(() -> ended(begun, startFailure.orElse(null))));
  }

  private void ended(Turn ended, @Nullable Throwable startFailure) {
    overlaps.ended(host.now());
    turn = null;
    deploymentID = null;
    withdraw(); // the next instance needs a new mandate, and with it a greater token
    if (stopped != null && startFailure == null) {
      boolean intended = stopped == Move.Reason.WITHDRAWN || stopped == Move.Reason.LEFT;
      host.log(
          intended ? Level.INFO : Level.WARNING,
          "Stopped singleton %s because %s".formatted(name, stopped.explain("this member")),
          null);
      return;
    }
    if (startFailure != null) {
      vacancy.failed(ended.start, startFailure);
    }
    long pause = retryMillis << Math.min(failures++, MAX_DOUBLINGS);
    String what = startFailure == null ? "was undeployed by the application" : "failed to start";
    host.log(
        Level.ERROR,
        "Singleton %s %s. Another member may take over; this one is a candidate again in %s ms"
            .formatted(name, what, pause),
        startFailure);
    resting = true;
    host.after(pause, () -> change(() -> resting = false));
  }
}
