package io.gossip.bus;

import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/**
 * The envelope in which members request and return the status of shared data. It is a {@link
 * ClusterMessage}, so applications neither receive nor send it.
 */
public final class StatusMessage {
  private static final Bytes PREFIX = ClusterMessage.payload(Bytes.ofText("gossip.cluster:"));

  private StatusMessage() {}

  public static boolean is(Bytes payload) {
    return payload.length() >= PREFIX.length() && payload.slice(0, PREFIX.length()).equals(PREFIX);
  }

  public static Bytes encode(JsonObject body) {
    return Bytes.wrap(Buffer.buffer(PREFIX.toArray()).appendBuffer(body.toBuffer()).getBytes());
  }

  public static JsonObject decode(Bytes payload) {
    return Buffer.buffer(payload.toArray()).slice(PREFIX.length(), payload.length()).toJsonObject();
  }
}
