package io.gossip.assembly;

import io.gossip.assembly.shutdown.Shutdown;
import io.gossip.services.singleton.Candidate;
import io.gossip.services.singleton.CandidateOffer;
import io.gossip.services.singleton.Move;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * An offer to run a singleton or a job, as its caller and the member's stop see it. Thread-safe.
 */
@NullMarked
public final class LocalOffer implements Shutdown.Singleton {
  private final Candidate candidate;
  private final CandidateOffer offer;
  private final RunningServices.Platform platform;
  private final AtomicBoolean closing = new AtomicBoolean();
  private final Promise<Void> removed = Promise.promise();
  private final Future<Void> ended;

  LocalOffer(
      Candidate candidate,
      CandidateOffer offer,
      RunningServices.Platform platform,
      Runnable unlist) {
    this.candidate = candidate;
    this.offer = offer;
    this.platform = platform;
    this.ended = removed.future().andThen(_ -> unlist.run());
  }

  /** The ID of the deployment while this offer runs the singleton. */
  public Optional<String> deploymentID() {
    return offer.deploymentID();
  }

  /** The member that runs the singleton in this member's view. */
  public Optional<String> member() {
    return ended.isComplete() ? Optional.empty() : candidate.member();
  }

  @Override
  public Future<Void> suspend(Future<?> until) {
    Promise<Void> idle = Promise.promise();
    candidate.suspend(idle::complete);
    until.onComplete(_ -> candidate.resume());
    return idle.future();
  }

  @Override
  public Future<Void> end() {
    if (closing.compareAndSet(false, true)) {
      Move.Reason reason = platform.stopping() ? Move.Reason.LEFT : Move.Reason.WITHDRAWN;
      candidate.remove(offer, reason, removed::complete);
    }
    return ended;
  }

  Future<Void> ended() {
    return ended;
  }

  boolean closing() {
    return closing.get();
  }

  @Override
  public Future<Void> drained() {
    return Future.future(done -> candidate.drained(offer, done::complete));
  }
}
