package io.gossip.services.singleton;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One caller's offer to run a singleton on this member. It is used on its candidate's thread. */
public final class CandidateOffer {
  /**
   * The options of an offer.
   *
   * @param consensus whether it uses shared data if the member has any
   * @param retryMillis the pause after a first failure
   * @param takeoverDelayMillis how long a minority waits without consensus
   */
  public record Terms(boolean consensus, long retryMillis, long takeoverDelayMillis) {}

  /** What the offer runs. It has at most one instance at a time. */
  public interface Service {
    /** Called once the earlier offers have ended, with the name of this member. */
    default void admitted(Supplier<String> member) {}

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

    /** Calls back once an instance that was told to stop has no more requests to answer. */
    default void drained(Runnable done) {
      done.run();
    }

    /** Whether the instance is stopping, which it may do by itself. */
    default boolean stopping() {
      return false;
    }
  }

  final Terms terms;
  final Service service;
  int failures;
  boolean resting;

  /** Why this offer was closed; null while it is open. */
  Move.@Nullable Reason closed;

  Runnable onEnd = () -> {};
  volatile @Nullable String deploymentID;

  public CandidateOffer(Terms terms, Service service) {
    this.terms = terms;
    this.service = service;
  }

  /** Returns the ID of the running instance. May be called from any thread. */
  public Optional<String> deploymentID() {
    return Optional.ofNullable(deploymentID);
  }
}
