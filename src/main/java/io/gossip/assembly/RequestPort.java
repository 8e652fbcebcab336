package io.gossip.assembly;

import io.gossip.member.Bytes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes the typed requests of one Vert.x instance to its peer, without a message to {@code
 * gossip.request}. Thread-safe.
 */
@NullMarked
public final class RequestPort {
  /** Sends a request to a member. */
  @FunctionalInterface
  public interface Sender {
    /** Validates the arguments, and returns a response that may complete on any thread. */
    Future<Bytes> send(String member, String name, Bytes payload, long timeoutMillis);
  }

  private record Connection(Context context, Sender sender) {}

  private final AtomicReference<@Nullable Connection> connection = new AtomicReference<>();

  RequestPort() {}

  /**
   * Connects a sender, and returns an action that disconnects it.
   *
   * @param context runs the sender. It must be the context that consumes {@code gossip.request}:
   *     its queue keeps a caller's typed and JSON requests in order
   */
  public Runnable connect(Context context, Sender sender) {
    Connection offered = new Connection(context, sender);
    connection.set(offered);
    return () -> connection.compareAndSet(offered, null);
  }

  /** Like {@link Sender#send}. Sends nothing and returns empty if no sender is running. */
  public Optional<Future<Bytes>> send(
      String member, String name, Bytes payload, long timeoutMillis) {
    Connection current = connection.get();
    if (current == null) {
      return Optional.empty();
    }
    Promise<Bytes> response = Promise.promise();
    try {
      current.context.runOnContext(
          now -> {
            try {
              current.sender.send(member, name, payload, timeoutMillis).onComplete(response);
            } catch (RuntimeException e) {
              response.fail(e);
            }
          });
    } catch (RejectedExecutionException closed) {
      return Optional.empty();
    }
    return Optional.of(response.future());
  }
}
