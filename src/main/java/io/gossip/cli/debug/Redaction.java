package io.gossip.cli.debug;

import io.gossip.config.input.OptionRule;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes application data from API responses: tag values, shared state values and payloads. Names
 * are kept, except for parts that have the form of a key, a token or a password hash.
 */
final class Redaction {
  private static final String MASK = "<redacted>";

  private static final Set<String> DATA_FIELDS = Set.of("value", "payload");

  /** An API token, a password or token hash, or a signing key pair. */
  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "gossip_[\\w-]{43}(?![\\w-])|\\$(?:pbkdf2|sha256)\\$\\S+|[A-Za-z0-9+/]{86}==");

  private final Set<String> includedTags;

  Redaction(Set<String> includedTags) {
    this.includedTags = includedTags;
  }

  JsonObject of(JsonObject json) {
    JsonObject result = new JsonObject();
    json.forEach(
        field -> result.put(text(field.getKey()), field(field.getKey(), field.getValue())));
    // A history note quotes the start of the event's payload.
    boolean note = HistoryNote.USER_EVENT.equals(json.getValue("type")) && json.containsKey("text");
    return note ? result.put("text", MASK) : result;
  }

  private static String text(String text) {
    return OptionRule.shown(CREDENTIAL.matcher(text).replaceAll(MASK));
  }

  private @Nullable Object field(String name, @Nullable Object value) {
    if (name.equals("tags") && value instanceof JsonObject tags) {
      JsonObject result = new JsonObject();
      tags.forEach(
          tag ->
              result.put(
                  text(tag.getKey()),
                  includedTags.contains(tag.getKey()) ? value(tag.getValue()) : MASK));
      return result;
    }
    return DATA_FIELDS.contains(name) ? MASK : value(value);
  }

  private @Nullable Object value(@Nullable Object value) {
    if (value instanceof JsonObject object) {
      return of(object);
    }
    if (value instanceof JsonArray array) {
      JsonArray result = new JsonArray();
      array.forEach(element -> result.add(value(element)));
      return result;
    }
    return value instanceof String text ? text(text) : value;
  }
}
