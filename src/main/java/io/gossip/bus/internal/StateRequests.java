package io.gossip.bus.internal;

import io.gossip.bus.FailureCode;
import io.gossip.bus.StateJson;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads what applications ask of state; as {@link Requests}, each method returns what the request
 * says or throws a {@link FailureCode#BAD_REQUEST} that names field, value and rule. Whether it
 * fits is for the peer to judge (TOO_LARGE).
 */
public final class StateRequests {
  /** Bytes of a key and of a channel's name that are read at all. */
  private static final int MAX_TEXT_BYTES = 255;

  /** The levels of arrays and objects that one value may have. */
  private static final int MAX_DEPTH = 100;

  private static final long MAX_TTL_MILLIS = 366 * 24 * 3_600_000L;

  private StateRequests() {}

  /**
   * {@code {"key","value","ttlMillis"?,"channel"?,"transient"?}}; the value is any JSON, null
   * included, but that of a transient key is an object.
   */
  public static StateSetRequest set(Object body) {
    Fields fields = Fields.ofRequest(body, "key", "value", "ttlMillis", "channel", "transient");
    StateSetRequest request =
        new StateSetRequest(
            ownKey(fields),
            value((JsonObject) body),
            fields.number("ttlMillis", 0, 1, MAX_TTL_MILLIS),
            fields.has("channel") ? text(fields, "channel") : "",
            fields.flag("transient", false));
    if (request.isTransient()) {
      checkTransient(StateJson.value(request.value()));
    }
    return request;
  }

  /** {@code {"values"}}: an object with one or more keys, whose values are any JSON. */
  public static Map<String, Bytes> setAll(Object body) {
    JsonObject values = Fields.ofRequest(body, "values").object("values");
    if (values.isEmpty()) {
      throw Fields.wrong("values", "an object with at least one key", values);
    }
    Map<String, Bytes> encoded = new TreeMap<>();
    for (String key : values.fieldNames()) {
      JsonObject one = JsonObject.of("key", key, "value", values.getValue(key));
      encoded.put(ownKey(Fields.of(one)), value(one));
    }
    return encoded;
  }

  private static void checkTransient(Object value) {
    if (!(value instanceof JsonObject json)) {
      throw Fields.wrong("value", "an object if the key is transient", value);
    }
    Object mark = json.getValue(TransientKeys.FIELD, true);
    if (!Boolean.TRUE.equals(mark)) {
      throw Fields.wrong(
          "value." + TransientKeys.FIELD, "true or absent if the key is transient", mark);
    }
  }

  /** {@code {"key"}}. */
  public static String delete(Object body) {
    return ownKey(Fields.ofRequest(body, "key"));
  }

  /** {@code {"key","peer"?}}: of the peer that is asked, if none is named. */
  public static StateGetRequest get(Object body) {
    Fields fields = Fields.ofRequest(body, "key", "peer");
    return new StateGetRequest(peer(fields).orElse(""), key(fields));
  }

  /** {@code {"peer"?,"key"?,"prefix"?,"live"?}}: all keys of everybody, if none is named. */
  public static StateListRequest listing(Object body) {
    Fields fields = listingFields(body);
    return new StateListRequest(peer(fields).orElse(""), fields.has("key") ? key(fields) : "");
  }

  /** Whether a {@link #listing} is limited to live members. */
  public static boolean live(Object body) {
    return listingFields(body).flag("live", false);
  }

  /** The beginning of the keys that a {@link #listing} is limited to; empty for all keys. */
  public static String prefix(Object body) {
    Fields fields = listingFields(body);
    return fields.has("prefix") ? fields.text("prefix") : "";
  }

  private static Fields listingFields(Object body) {
    return Fields.ofRequest(body, "peer", "key", "prefix", "live");
  }

  /** {@code {"address"?}}: all event bus addresses, if none is named. */
  public static Optional<String> consumers(Object body) {
    Fields fields = Fields.ofRequest(body, "address");
    return fields.has("address") ? Optional.of(fields.text("address")) : Optional.empty();
  }

  private static Optional<String> peer(Fields fields) {
    return fields.has("peer")
        ? Optional.of(Requests.name("peer", fields.text("peer")))
        : Optional.empty();
  }

  private static Bytes value(JsonObject body) {
    if (body == null || !body.containsKey("value")) {
      throw Fields.bad("value is required and can be any JSON value");
    }
    Bytes value;
    try {
      value = StateJson.bytes(body.getValue("value"));
    } catch (EncodeException e) {
      throw Fields.bad("value must be valid JSON: " + e.getMessage());
    }
    int depth = JsonDepth.of(value);
    if (depth > MAX_DEPTH) {
      throw Fields.bad("value must be nested at most " + MAX_DEPTH + " levels deep, was " + depth);
    }
    return value;
  }

  /** A key that the application may write. */
  private static String ownKey(Fields fields) {
    String key = key(fields);
    if (key.startsWith(StateEntry.RESERVED)) {
      throw Fields.wrong(
          "key", "outside the prefix " + StateEntry.RESERVED + " (reserved for the peer)", key);
    }
    if (StateEntry.ofCluster(key)) {
      throw Fields.wrong(
          "key",
          "outside the prefix " + StateEntry.CLUSTER + " (reserved for the cluster manager)",
          key);
    }
    return key;
  }

  private static String key(Fields fields) {
    return text(fields, "key");
  }

  private static String text(Fields fields, String field) {
    String text = fields.text(field);
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > MAX_TEXT_BYTES) {
      throw Fields.wrong(field, "1 to " + MAX_TEXT_BYTES + " bytes long", text);
    }
    return text;
  }
}
