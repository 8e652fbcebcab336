package io.gossip.bus.internal;

import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;

/**
 * Wraps JSON requests and replies between members. Each envelope is a {@link ClusterMessage}, so
 * applications neither receive nor send it, and permission to send messages does not include it.
 */
public final class JsonEnvelope {
  /** A recovery request or its reply. */
  public static final JsonEnvelope RECOVER = new JsonEnvelope("gossip.recover:");

  /** A request for the status of shared data, or its reply. */
  public static final JsonEnvelope STATUS = new JsonEnvelope("gossip.cluster:");

  private final Bytes prefix;

  private JsonEnvelope(String name) {
    prefix = ClusterMessage.payload(Bytes.ofText(name));
  }

  /** Returns whether the payload is any of these envelopes. */
  public static boolean isAny(Bytes payload) {
    return RECOVER.is(payload) || STATUS.is(payload);
  }

  public boolean is(Bytes payload) {
    return payload.length() >= prefix.length() && payload.slice(0, prefix.length()).equals(prefix);
  }

  public Bytes encode(JsonObject body) {
    return Bytes.wrap(
        Buffer.buffer(prefix.toArray()).appendBuffer(JsonFormat.buffer(body)).getBytes());
  }

  public JsonObject decode(Bytes payload) {
    return JsonFormat.object(
        Bytes.wrap(Arrays.copyOfRange(payload.toArray(), prefix.length(), payload.length())));
  }
}
