package io.gossip.bus.internal;

import io.gossip.bus.StateJson;
import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * A node's advertised event bus endpoint, published in the state key {@link #KEY}.
 *
 * @param run the random ID of the peer's current run; registrations of other runs are ignored
 * @param host the event bus host
 * @param port the event bus port
 * @param metadata the node metadata from the application's {@code EventBusOptions}
 */
public record VertxNode(String run, String host, int port, @Nullable JsonObject metadata) {
  public static final String KEY = "vertx.node";

  /** The state key in which the Raft leader announces the voters. */
  public static final String VOTERS_KEY = "vertx.voters";

  /** The field of {@link #KEY} in which a node advertises its feature level. */
  public static final String FEATURE_LEVEL = "featureLevel";

  /** The default of {@code rejoinMinMillis} on clustered nodes, which often start together. */
  public static final long REJOIN_MIN_MILLIS = 100;

  private static final String EVENT_BUS = "eventBus";

  public VertxNode {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port must be between 1 and 65535, was " + port);
    }
  }

  /** Returns the node ID. A peer that restarts under its name is a different node. */
  public static String id(String member, String run) {
    return member + "@" + run;
  }

  /** Returns the member name in a node {@link #id}, or the text itself if it is not a node ID. */
  public static String member(String id) {
    int end = id.lastIndexOf('@');
    return end < 0 ? id : id.substring(0, end);
  }

  /** Encodes the value of the state key. */
  public Bytes toBytes() {
    JsonObject json = new JsonObject().put("run", run).put("host", host).put("port", port);
    return StateJson.bytes(metadata == null ? json : json.put("metadata", metadata));
  }

  /**
   * Encodes the value for a node that only takes part in shared data. Readers require a host and a
   * port, but connect only to nodes with consumers.
   */
  public static Bytes withoutEventBus(String run, MemberAddress peer) {
    Bytes endpoint = new VertxNode(run, peer.host(), peer.port(), null).toBytes();
    return StateJson.bytes(UserJson.object(endpoint.text()).put(EVENT_BUS, false));
  }

  /**
   * Whether a value of the state key describes a node of the clustered event bus.
   *
   * @throws RuntimeException if the value is malformed
   */
  public static boolean hasEventBus(Bytes value) {
    return UserJson.object(value.text()).getBoolean(EVENT_BUS, true);
  }

  /**
   * Decodes a value of the state key, ignoring unknown fields.
   *
   * @throws RuntimeException if the value is malformed
   */
  public static VertxNode of(Bytes value) {
    JsonObject json = UserJson.object(value.text());
    Fields fields = Fields.of(json);
    return new VertxNode(
        fields.text("run"),
        fields.text("host"),
        Math.toIntExact(fields.number("port")),
        json.getJsonObject("metadata"));
  }
}
