package io.gossip.shareddata.replicated;

import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.member.Bytes;
import io.gossip.services.keyed.EarlyCalls;
import io.gossip.shareddata.encoding.EncodedMap.Attempt;
import io.gossip.shareddata.encoding.Windows;
import io.gossip.shareddata.raft.Consensus;
import io.gossip.shareddata.raft.data.Capacity;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Maps, locks and counters that are replicated with Raft. Without a quorum, calls time out. */
public final class RaftAgreement implements Agreement {
  /** The timeout of map and counter calls, in addition to the wait for the seeds. */
  private static final long TIMEOUT_MILLIS = 10_000;

  /** The timeout of the check whether a lock is still held. */
  private static final long HELD_MILLIS = 2_000;

  /** Creates the promises of calls. */
  public interface Promises {
    /** A promise that completes on the caller's context. */
    <T> Promise<T> create();
  }

  private final Promises promises;
  private final RaftPeer peer;
  private final RaftHost host;
  private final long handoverMillis;
  private boolean ready;

  public RaftAgreement(Promises promises, RaftHost host, long handoverMillis) {
    this.promises = promises;
    this.peer = host.peer();
    this.host = host;
    this.handoverMillis = handoverMillis;
  }

  private <T> Future<T> succeeded(T result) {
    Promise<T> done = promises.create();
    done.complete(result);
    return done.future();
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> map(String name) {
    return succeeded(new RaftMap<>(this, name));
  }

  @Override
  public Future<Counter> counter(String name) {
    if (name.equals(Capacity.REFUSALS)) {
      return Future.failedFuture(
          new IllegalArgumentException("Counter name " + name + " is reserved for refused writes"));
    }
    return succeeded(new RaftCounter(this, name));
  }

  @Override
  public Future<Long> increment(String name, long ttlMillis) {
    Operation count =
        Operation.countInEntry(Windows.MAP, Windows.key(name), Windows.FIRST, ttlMillis);
    return ask(count).map(outcome -> Windows.count(Objects.requireNonNull(outcome.value())));
  }

  /** See {@code SessionHost#merge}. */
  public Future<Attempt> mergeSession(Bytes key, SessionChange change) {
    return ask(Operation.mergeSession(key, change))
        .map(outcome -> new Attempt(outcome.done(), outcome.value()));
  }

  public int maxValueBytes() {
    return host.maxValueBytes();
  }

  @Override
  public Future<Lock> lock(String name, long timeoutMillis) {
    return call(consensus -> consensus.lock(name, timeoutMillis, graceMillis(timeoutMillis)))
        .map(this::fenced);
  }

  /** Like {@link #lock(String, long)}, but the search for seeds counts towards the timeout. */
  public Future<Lock> lockWithin(String name, long timeoutMillis) {
    return call(consensus -> consensus.lock(name, timeoutMillis)).map(this::fenced);
  }

  private Lock fenced(Held held) {
    AtomicBoolean released = new AtomicBoolean();
    return new FencedLock() {
      @Override
      public long fence() {
        return held.fence();
      }

      @Override
      public Future<Boolean> held() {
        return call(consensus -> consensus.holds(held, HELD_MILLIS));
      }

      @Override
      public void release() {
        if (released.compareAndSet(false, true)) {
          // Not on the caller's context, which may have been closed.
          peer.call(() -> Future.fromCompletionStage(host.consensus().unlock(held)));
        }
      }
    };
  }

  /** Runs an operation without arguments on the named map or counter. */
  Future<Outcome> ask(Kind kind, String name) {
    return ask(Operation.of(kind, name, Bytes.EMPTY));
  }

  Future<Outcome> ask(Operation operation) {
    return call(
        consensus -> consensus.ask(operation, graceMillis(TIMEOUT_MILLIS) + TIMEOUT_MILLIS));
  }

  private long graceMillis(long timeoutMillis) {
    return EarlyCalls.outlastSearch(timeoutMillis) ? host.seekingMillis() : 0;
  }

  /**
   * The future completes on the caller's context, so that no application code runs on the peer's.
   */
  private <T> Future<T> call(Function<Consensus, CompletableFuture<T>> action) {
    Promise<T> done = promises.create();
    peer.run(
        () ->
            Later.then(
                action.apply(host.serving()),
                (result, cause) -> done.complete(result, cause == null ? null : unwrap(cause))),
        done::tryFail);
    return done.future();
  }

  private static Throwable unwrap(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }

  /** A promise that completes on the caller's context. */
  <T> Promise<T> promise() {
    return promises.create();
  }

  /** The origin of the group that this node follows, which a merge or a recovery changes. */
  public Future<Long> groupOrigin() {
    return call(
        consensus -> {
          GroupView view = consensus.status().group();
          return CompletableFuture.completedFuture(view == null ? 0 : view.group().origin());
        });
  }

  /** See {@code GossipClusterManager#ready}. */
  public Future<Boolean> ready() {
    Promise<Boolean> done = promises.create();
    peer.call(
            () -> {
              ready = ready || host.ready();
              return Future.succeededFuture(ready);
            })
        .onComplete(done);
    return done.future();
  }

  /** See {@code GossipClusterManager#decommission}. */
  public Future<Void> decommission() {
    return call(consensus -> consensus.decommission(handoverMillis));
  }

  /** Removes the voter of a stopped member. */
  public Future<Void> decommission(String member) {
    return call(
        consensus -> consensus.removeVoter(voter(consensus, member), member, handoverMillis));
  }

  /** A name that has returned with other data can have two voters, of which one is absent. */
  private String voter(Consensus consensus, String member) {
    GroupView view = consensus.status().group();
    List<String> voters = view == null ? List.of() : view.voterNodes();
    return voters.stream()
        .filter(node -> host.member(node).equals(member))
        .min(Comparator.comparing(host.nodes()::contains))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "name must be one of the voters "
                        + voters.stream().map(host::member).sorted().toList()
                        + ", was "
                        + member));
  }

  @Override
  public Future<Void> leave() {
    return leave(handoverMillis);
  }

  /** Like {@link #leave()}, with another limit than {@code handoverMillis}. */
  public Future<Void> leave(long limitMillis) {
    return peer.call(() -> Future.fromCompletionStage(host.leave(limitMillis)));
  }
}
