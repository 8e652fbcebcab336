package io.gossip.integration.cluster.eventbus;

import io.gossip.member.Bytes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.core.tracing.TracingPolicy;
import java.util.List;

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
    return Bytes.ofText(new JsonObject(description.text()).put(FIELD, true).encode());
  }

  static boolean supportedBy(Bytes description) {
    return new JsonObject(description.text()).getBoolean(FIELD, false);
  }

  /** Starts to respond to probes. The event bus must be running. */
  public void respondAs(String id) {
    application.owner().eventBus().consumer(PREFIX + id, probe -> probe.reply(null));
  }

  /** Succeeds if the node responds in time. */
  Future<Void> send(String id) {
    String address = PREFIX + id;
    DeliveryOptions options =
        new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS).setTracingPolicy(TracingPolicy.IGNORE);
    Promise<Void> done = Promise.promise();
    application.runOnContext(
        now -> {
          application
              .owner()
              .eventBus()
              .request(address, null, options)
              .<Void>mapEmpty()
              .onComplete(done);
          // Otherwise Vert.x would cache the address after the node has gone.
          selector.registrationsUpdated(new RegistrationUpdateEvent(address, List.of()));
        });
    return done.future();
  }
}
