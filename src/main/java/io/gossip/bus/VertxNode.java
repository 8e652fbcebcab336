package io.gossip.bus;

import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * A clustered Vert.x as its peer tells the group of it, in the state key {@link #KEY}: where its
 * event bus listens.
 *
 * @param run random id of the peer's start; registrations of another run do not count
 * @param host of the event bus
 * @param port of the event bus
 * @param metadata what the application says of the node in its {@code EventBusOptions}
 */
public record VertxNode(String run, String host, int port, @Nullable JsonObject metadata) {
  public static final String KEY = "vertx.node";

  /** The state key in which the Raft leader announces the voters. */
  public static final String VOTERS_KEY = "vertx.voters";

  /** The field of {@link #KEY} in which a node advertises its feature level, if it is above 0. */
  public static final String FEATURE_LEVEL = "featureLevel";

  /** The default of {@code rejoinMinMillis} on clustered nodes, which often start together. */
  public static final long REJOIN_MIN_MILLIS = 100;

  public VertxNode {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port must be between 1 and 65535, was " + port);
    }
  }

  /** What other nodes call this one: a peer that starts again under its name is another node. */
  public static String id(String member, String run) {
    return member + "@" + run;
  }

  /** The member that was given to {@link #id}; another text is returned as it is. */
  public static String member(String id) {
    int end = id.lastIndexOf('@');
    return end < 0 ? id : id.substring(0, end);
  }

  /** The value of the key. */
  public Bytes toBytes() {
    JsonObject json = new JsonObject().put("run", run).put("host", host).put("port", port);
    return StateJson.bytes(metadata == null ? json : json.put("metadata", metadata));
  }

  /**
   * Reads a value of the key; fields that are not known are left out.
   *
   * @throws RuntimeException if it is none
   */
  public static VertxNode of(Bytes value) {
    JsonObject json = new JsonObject(Buffer.buffer(value.toArray()));
    Fields fields = Fields.of(json);
    return new VertxNode(
        fields.text("run"),
        fields.text("host"),
        Math.toIntExact(fields.number("port")),
        json.getJsonObject("metadata"));
  }
}
