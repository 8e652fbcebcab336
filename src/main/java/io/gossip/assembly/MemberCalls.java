package io.gossip.assembly;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import org.jspecify.annotations.NullMarked;

/**
 * Binary requests between members, without a detour through the event bus. Thread-safe.
 *
 * <p>Endpoints and the listeners of the returned futures run on the peer's event loop. They must
 * pass anything but routing on to another context.
 */
@NullMarked
public interface MemberCalls {
  /** The maximum size of a request or a response, which leaves room for a caller's own headers. */
  int MAX_PAYLOAD_BYTES = 1_000_000;

  /** Handles the calls to one name. */
  @FunctionalInterface
  interface Endpoint {
    /**
     * Handles a call. The result must complete eventually, on any thread. A failure reaches the
     * caller with its code and message. Fail with {@code NotDeliveredException} only to tell the
     * caller that this call had no effect.
     *
     * @param from the name of the calling member
     * @param timeoutMillis the time that the caller had left when it sent the call
     */
    Future<Bytes> handle(String from, Bytes payload, long timeoutMillis);
  }

  /**
   * Calls an endpoint of a member, which may be this one. A call is delivered at most once. Calls
   * to one member are delivered in the order in which they were made, whatever their endpoints.
   *
   * @return the response. Fails with {@code NotDeliveredException} if the call has not reached the
   *     endpoint and never will, with NO_ANSWER if the outcome is unknown, and otherwise with the
   *     failure of the endpoint
   */
  Future<Bytes> call(String member, String endpoint, Bytes payload, long timeoutMillis);

  /**
   * Makes a {@link #call} through a third member. It is not ordered with other calls. Its failure
   * may concern either member.
   */
  Future<Bytes> relay(
      String via, String member, String endpoint, Bytes payload, long timeoutMillis);

  /**
   * Registers an endpoint, with immediate effect.
   *
   * @param endpoint a name of 1 to 255 bytes
   * @return an action that unregisters it
   * @throws IllegalStateException if the name is in use
   */
  Runnable serve(String endpoint, Endpoint handler);
}
