package io.gossip.services.singleton;

import io.gossip.services.MinorityWait;
import io.gossip.services.ServiceHost;
import io.gossip.services.Standing;
import io.gossip.services.calls.CallKind;
import io.gossip.services.singleton.Marker.Phase;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this member runs a singleton. Only the leader of the singleton's task starts an
 * instance, and it withdraws from the election only after the instance has ended.
 *
 * <p>With consensus, an instance lasts as long as its mandate. Without it, the mandate moves to any
 * lower name that joins, so the instance outlasts it and the new leader waits: see {@link Claim}. A
 * leader in the minority {@linkplain MinorityWait waits} first. If two instances meet after a
 * partition, the one that the majority ran continues.
 *
 * <p>A member has one candidate for each singleton. It runs the oldest {@link CandidateOffer}, and
 * the others wait.
 *
 * <p>Its host must be outside the caller's deployment, so that it keeps renewing the mandate while
 * that deployment ends. The public methods may be called from any thread.
 */
public final class Candidate {
  /** The pause after a failure doubles this many times. */
  private static final int MAX_DOUBLINGS = 6;

  private final ServiceHost host;
  private final Encoding encoding;
  private final String name;
  private final MinorityWait minorityWait;
  private final Overlaps overlaps;
  private final Markers markers;
  private final Vacancy vacancy;

  /** Waiting for this member to have neither an instance nor a candidacy. */
  private final List<Runnable> awaitingIdle = new ArrayList<>();

  /** The open offers after the admitted one, oldest first. */
  private final Deque<CandidateOffer> waiting = new ArrayDeque<>();

  /** It changes only while there is neither an instance nor an election. */
  private volatile @Nullable CandidateOffer admitted;

  /** Not null while there is a mandate, a claim or an instance. */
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
  private boolean following;

  /** The suspensions that have not been resumed; never negative. */
  private int leaves;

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

  /** Creates a candidate, which does nothing before its first offer. */
  public Candidate(ServiceHost host, Encoding encoding, String name) {
    this.host = host;
    this.encoding = encoding;
    this.name = name;
    this.minorityWait = new MinorityWait(0, host::seedSearch);
    this.overlaps = new Overlaps(name, warning -> host.log(Level.WARNING, warning, null));
    this.markers = new Markers(host, encoding, name, minorityWait, overlaps, this::update);
    this.vacancy =
        new Vacancy(
            host, host.calls().series(CallKind.SINGLETON_START, name), markers::inTransition);
  }

  public void add(CandidateOffer offer) {
    change(() -> waiting.add(offer));
  }

  /**
   * Stops the offer's instance, and ends the offer. Call it once for each offer.
   *
   * @param done called when another offer or member can take over
   */
  public void remove(CandidateOffer offer, Move.Reason reason, Runnable done) {
    change(
        () -> {
          offer.closed = reason;
          offer.onEnd = done;
          if (waiting.remove(offer)) {
            done.run();
          }
        });
  }

  /** Stops following the other candidates, once all offers have ended. */
  public void close() {
    host.later(markers::close);
  }

  /** See {@link CandidateOffer.Service#drained}. */
  public void drained(CandidateOffer offer, Runnable done) {
    host.later(() -> offer.service.drained(done));
  }

  /** Returns the member that runs the singleton in this member's view. */
  public Optional<String> member() {
    return markers.running();
  }

  /** Returns the time at which the instance on this member started, if one is running. */
  public OptionalLong runningSince() {
    CandidateOffer offer = admitted;
    return offer == null || offer.deploymentID == null
        ? OptionalLong.empty()
        : OptionalLong.of(startedAt);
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
    change(
        () -> {
          leaves++;
          awaitingIdle.add(idle);
        });
  }

  /** Ends one suspension. */
  public void resume() {
    change(() -> leaves--);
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
    assert leaves >= 0 : name;
    assert election != null || (mandate == null && claim == null && turn == null) : name;
    CandidateOffer offer = admitted == null ? admit() : admitted;
    if (offer != null) {
      advance(offer);
    }
    if (election == null && !withdrawing) {
      List<Runnable> idle = List.copyOf(awaitingIdle);
      awaitingIdle.clear();
      idle.forEach(Runnable::run);
      if (offer != null && offer.closed != null) {
        dismiss(offer);
      }
    }
  }

  private @Nullable CandidateOffer admit() {
    assert election == null && !withdrawing : name;
    CandidateOffer offer = waiting.poll();
    admitted = offer;
    if (offer != null) {
      minorityWait.setDelay(offer.terms.takeoverDelayMillis());
      offer.service.admitted(markers::self);
      if (!following) {
        following = true;
        markers.start();
      }
    }
    return offer;
  }

  private void dismiss(CandidateOffer offer) {
    admitted = null;
    if (waiting.isEmpty()) {
      markers.retract(offer.onEnd);
    } else {
      change(offer.onEnd);
    }
  }

  private void advance(CandidateOffer offer) {
    boolean candidate = offer.closed == null && leaves == 0 && markers.selfLive();
    boolean eligible = candidate && !offer.resting;
    if (turn != null) {
      boolean entitled = markers.selfLive() && entitled(turn);
      if (!entitled) {
        // Another instance may already be running.
        offer.service.skipDrain();
      }
      if (!turn.revoked && !(eligible && entitled)) {
        turn.revoked = true;
        stopped = reasonToStop(offer, turn);
        offer.deploymentID = null;
        offer.service.stop();
      }
    } else if (eligible) {
      compete(offer);
    } else {
      withdraw();
    }
    boolean exclusive = turn != null && turn.mandate.agreed();
    markers.publish(new Marker(phase(offer), term, exclusive, overlaps.evidence(), stopped));
    vacancy.update(candidate && offer.deploymentID == null && markers.running().isEmpty());
  }

  private Move.Reason reasonToStop(CandidateOffer offer, Turn current) {
    if (offer.closed != null) {
      return offer.closed;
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

  private Phase phase(CandidateOffer offer) {
    if (turn == null) {
      return offer.resting ? Phase.FAILED : claim == null ? Phase.STANDBY : Phase.CLAIMING;
    }
    if (turn.revoked || offer.service.stopping()) {
      return Phase.STOPPING;
    }
    return offer.deploymentID == null ? Phase.STARTING : Phase.RUNNING;
  }

  private void compete(CandidateOffer offer) {
    if (election == null && !withdrawing) {
      election =
          new Election(
              host, encoding, Marker.PREFIX + name, offer.terms.consensus(), this::elected);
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
      begin(offer, current);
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

  private void begin(CandidateOffer offer, Grant granted) {
    // The minority starts last. With the highest term, it would stop the majority's instance.
    term =
        !granted.agreed() && minorityWait.outnumbered()
            ? Math.min(term, markers.lowestTerm()) - 1
            : Math.max(term, markers.highestTerm()) + 1;
    Turn begun = new Turn(granted, host.now());
    turn = begun;
    stopped = null;
    offer.service.start(
        granted,
        id -> {
          host.log(Level.INFO, "Started singleton " + name, null);
          vacancy.started(begun.start);
          offer.failures = 0;
          startedAt = host.now();
          overlaps.started(startedAt);
          offer.deploymentID = begun.revoked ? null : id;
          update();
        },
        startFailure -> change(() -> ended(offer, begun, startFailure.orElse(null))));
  }

  private void ended(CandidateOffer offer, Turn ended, @Nullable Throwable startFailure) {
    overlaps.ended(host.now());
    assert ended.equals(turn) : name;
    turn = null;
    offer.deploymentID = null;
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
    long pause = offer.terms.retryMillis() << Math.min(offer.failures++, MAX_DOUBLINGS);
    String what = startFailure == null ? "was undeployed by the application" : "failed to start";
    host.log(
        Level.ERROR,
        "Singleton %s %s. Another member may take over; this one is a candidate again in %s ms"
            .formatted(name, what, pause),
        startFailure);
    offer.resting = true;
    host.after(pause, () -> change(() -> offer.resting = false));
  }
}
