package io.gossip.integration.cluster.eventbus;

import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.LateMessages;
import io.gossip.member.Bytes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.core.tracing.TracingPolicy;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a node can be reached over the event bus. Vert.x keeps its connections during an
 * outage, and TCP backoff can stall them for many seconds after gossip works again. The request and
 * its reply use the same connections as the application's messages.
 *
 * <p>Each node consumes an address derived from its id. That registration is not gossiped.
 */
public final class BusProbe {
  private static final String PREFIX = "__gossip.probe.";

  /** The field in a node's description that says that it responds to probes. */
  private static final String FIELD = "busProbe";

  private static final long TIMEOUT_MILLIS = 1_000;

  private final Context application;
  private final RegistrationListener selector;
  private volatile Consumer<String> repliesLost = node -> {};

  public BusProbe(Context application, RegistrationListener selector) {
    this.application = application;
    this.selector = selector;
  }

  public static boolean isAddress(String address) {
    return address.startsWith(PREFIX);
  }

  /** Returns the id of the node that consumes a probe address. */
  static String node(String address) {
    return address.substring(PREFIX.length());
  }

  public static Bytes addTo(Bytes description) {
    return Bytes.ofText(JsonFormat.text(JsonFormat.object(description.text()).put(FIELD, true)));
  }

  static boolean supportedBy(Bytes description) {
    return JsonFormat.object(description.text()).getBoolean(FIELD, false);
  }

  /** Starts to respond to probes. The event bus must be running. */
  public void respondAs(String id) {
    LateMessages.ignore(application.owner().eventBus().consumer(PREFIX + id, this::respond));
  }

  private void respond(Message<Object> probe) {
    if (probe.body() instanceof String sender) {
      repliesLost.accept(sender);
    }
    probe.reply(null);
  }

  /** Sets what is called with the id of a node that gets no response to its probes. */
  void onRepliesLost(Consumer<String> listener) {
    repliesLost = listener;
  }

  /** Succeeds if the node responds in time. */
  Future<Void> send(String id) {
    return send(id, null, TIMEOUT_MILLIS);
  }

  /**
   * Succeeds if the node responds in time, even if one of its interceptors rejects the probe.
   *
   * @param sender this node's id, if earlier probes got no response. The reply needs a connection
   *     in the opposite direction, which only the other node can check.
   */
  Future<Void> send(String id, @Nullable String sender, long timeoutMillis) {
    String address = PREFIX + id;
    DeliveryOptions options =
        new DeliveryOptions().setSendTimeout(timeoutMillis).setTracingPolicy(TracingPolicy.IGNORE);
    Promise<Void> done = Promise.promise();
    application.runOnContext(
        now -> {
          application
              .owner()
              .eventBus()
              .request(address, sender, options)
              .<Void>mapEmpty()
              .recover(
                  cause ->
                      cause instanceof ReplyException reply
                              && reply.failureType() == ReplyFailure.RECIPIENT_FAILURE
                          ? Future.succeededFuture()
                          : Future.failedFuture(cause))
              .onComplete(done);
          // Otherwise Vert.x would cache the address after the node has gone.
          selector.registrationsUpdated(new RegistrationUpdateEvent(address, List.of()));
        });
    return done.future();
  }
}
