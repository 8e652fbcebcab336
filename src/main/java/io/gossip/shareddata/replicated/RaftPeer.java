package io.gossip.shareddata.replicated;

import io.gossip.bus.Recovery;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.member.Bytes;
import io.gossip.monitoring.PublishedReport;
import io.gossip.services.SeedSearch;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * What the Raft backend needs from its peer: clocks, an event loop, messages and shared state. The
 * backend has no other access to them, so a simulation can run it unchanged. Only {@link #run} and
 * {@link #call} may be used outside the event loop.
 */
@NullMarked
public interface RaftPeer {
  String name();

  /** Whether the peer has joined and has not begun to leave. */
  boolean member();

  /** The peer's search for its cluster, on the clock of {@link #now}. */
  SeedSearch seedSearch();

  /** Monotonic time in milliseconds. */
  long now();

  /** The time of {@link #now} in nanoseconds. */
  default long nanos() {
    return now() * 1_000_000;
  }

  /** The wall clock, in epoch milliseconds. */
  long time();

  Random random();

  void after(long millis, Runnable task);

  /** Repeats a task until the peer ends. */
  void every(long firstMillis, long millis, Runnable task);

  /** Runs a task after the input that has already arrived. */
  void soon(Runnable task);

  /** Runs long work on a worker, and completes on the event loop unless the peer has ended. */
  <T> Future<T> compute(Supplier<T> work);

  /** Runs an action on the event loop, and reports if it throws or cannot be run. */
  void run(Runnable action, Consumer<Throwable> failed);

  /** Like {@link #run}, for an action with a result. */
  default <T> Future<T> call(Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    run(() -> action.get().onComplete(done), done::tryFail);
    return done.future();
  }

  /** Starts to accept links. The receiver gets each message with the name of its sender. */
  void onLinkMessage(BiConsumer<String, Bytes> receiver);

  /** Reports each member whose link has broken and cannot be opened again, as after a crash. */
  void onLinkLost(Consumer<String> listener);

  void onRecoverRequest(Function<RecoverRequest, Future<Recovery>> handler);

  /** Sends a message, which may be lost. Returns false if no link to the member is ready. */
  boolean sendOnLink(String member, ByteWriter message);

  /** Whether the link to a member is known not to work at the moment. */
  boolean linkFailing(String member);

  /** Sends a gossip message. Fails with an {@link IllegalStateException} after the peer's end. */
  Future<?> sendMessage(String member, Bytes payload);

  /** Whether a member is known to be a vertx-gossip peer, as opposed to Serf or memberlist. */
  boolean extended(String member);

  Future<?> set(String key, Bytes value);

  /** Sets a state key, and waits until all present members hold it or the time is over. */
  Future<?> setEverywhere(String key, Bytes value);

  Future<?> delete(String key);

  default PublishedReport report(String key, long wordingMillis) {
    return new PublishedReport(
        value -> value.isEmpty() ? delete(key) : set(key, value), wordingMillis);
  }
}
