package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.bus.internal.JsonDepth;
import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.OptionalLong;
import java.util.function.Function;

/** Converts shared state entries to and from their event bus format ({@code schema/state.json}). */
public final class StateJson {
  private StateJson() {}

  public static JsonObject encode(StateEntry entry) {
    JsonObject json = new JsonObject().put("peer", entry.peer()).put("key", entry.key());
    if (entry.gone()) {
      json.put("deleted", true);
    } else {
      json.put("value", value(entry.value(), UserJson::exactValue));
    }
    json.put("version", encode(entry.version())).put("since", entry.since());
    entry.expiresAt().ifPresent(at -> json.put("expiresAt", at));
    if (!entry.channel().isEmpty()) {
      json.put("channel", entry.channel());
    }
    return entry.stale() ? json.put("stale", true) : json;
  }

  public static StateEntry decode(JsonObject json) {
    Fields fields = Fields.of(json);
    boolean deleted = fields.flag("deleted", false);
    return new StateEntry(
        fields.text("peer"),
        fields.text("key"),
        deleted ? Bytes.EMPTY : JsonFormat.bytes(json.getValue("value")),
        version(fields.object("version")),
        fields.number("since"),
        fields.has("expiresAt")
            ? OptionalLong.of(fields.number("expiresAt"))
            : OptionalLong.empty(),
        fields.has("channel") ? fields.text("channel") : "",
        fields.flag("stale", false));
  }

  static JsonObject encode(StateVersion version) {
    return new JsonObject()
        .put("generation", version.generation())
        .put("counter", version.counter());
  }

  static StateVersion version(JsonObject json) {
    Fields fields = Fields.of(json);
    return new StateVersion(fields.number("generation"), fields.number("counter"));
  }

  /** Beyond this many levels a value could not be written inside of an answer any more. */
  private static final int MAX_SHOWN_DEPTH = 900;

  /**
   * Decodes a JSON value. Bytes that are not valid JSON or are nested too deeply are returned as a
   * string.
   */
  public static Object value(Bytes bytes) {
    return value(bytes, UserJson::value);
  }

  private static Object value(Bytes bytes, Function<Bytes, Object> parser) {
    if (JsonDepth.of(bytes) > MAX_SHOWN_DEPTH) {
      return bytes.text();
    }
    try {
      return parser.apply(bytes);
    } catch (DecodeException e) {
      return bytes.text();
    }
  }

  /** Encodes a JSON value. Size limits apply to the encoded length. */
  public static Bytes bytes(Object value) {
    return UserJson.bytes(value);
  }
}
