package io.gossip.bus.internal;

import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import io.vertx.core.json.JsonObject;
import java.util.Objects;

/**
 * A request to one member, sent to {@code gossip.request}. Unlike a query, it is not gossiped and
 * completes as soon as the member responds.
 *
 * @param to the member's name
 * @param name the request name; the member handles it on {@code gossip.queries.NAME}
 * @param payload the opaque payload, up to {@link #MAX_PAYLOAD_BYTES}
 * @param timeoutMillis how long to wait for the response, 1 to {@link #MAX_TIMEOUT_MILLIS}
 */
public record DirectRequest(String to, String name, Bytes payload, long timeoutMillis) {
  /** The maximum size of the payload of a request or a response. */
  public static final int MAX_PAYLOAD_BYTES = 512 * 1024;

  /** The default timeout in milliseconds. */
  public static final long DEFAULT_TIMEOUT_MILLIS = 5_000;

  /** The maximum timeout in milliseconds. */
  public static final long MAX_TIMEOUT_MILLIS = 60_000;

  /** Rejects null arguments. The peer checks the limits. */
  public DirectRequest {
    Objects.requireNonNull(to, "to must not be null");
    Objects.requireNonNull(name, "name must not be null");
    Objects.requireNonNull(payload, "payload must not be null");
  }

  /** Encodes this request in the format of {@code schema/direct-request.json}. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("to", to)
        .put("name", name)
        .put("payload", Fields.base64(payload))
        .put("timeoutMillis", timeoutMillis);
  }

  /** Parses and validates a request body. */
  public static DirectRequest of(Object body) {
    Fields fields = Fields.ofRequest(body, "to", "name", "payload", "timeoutMillis");
    return new DirectRequest(
            fields.text("to"),
            fields.text("name"),
            fields.payload("payload"),
            fields.has("timeoutMillis") ? fields.number("timeoutMillis") : DEFAULT_TIMEOUT_MILLIS)
        .validated();
  }

  /** Returns this request, or throws if it exceeds a limit. */
  DirectRequest validated() {
    Requests.name("to", to);
    Requests.name("name", name);
    if (timeoutMillis < 1 || timeoutMillis > MAX_TIMEOUT_MILLIS) {
      throw Fields.wrong("timeoutMillis", "between 1 and " + MAX_TIMEOUT_MILLIS, timeoutMillis);
    }
    if (payload.length() > MAX_PAYLOAD_BYTES) {
      throw new LimitExceeded("request", payload.length(), MAX_PAYLOAD_BYTES);
    }
    return this;
  }
}
