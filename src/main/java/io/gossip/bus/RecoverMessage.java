package io.gossip.bus;

import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;

/**
 * The envelope of a recovery request between members, and of its reply. It is a {@link
 * ClusterMessage}, so permission to send messages or queries does not include recovery.
 */
public final class RecoverMessage {
  private static final Bytes PREFIX =
      ClusterMessage.payload(Bytes.wrap("gossip.recover:".getBytes(StandardCharsets.UTF_8)));

  private RecoverMessage() {}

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
