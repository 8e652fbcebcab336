package io.gossip.web.api;

import io.gossip.assembly.ServicesEndpoint;
import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The responses that contain the keys of a keyed service, which are users' data. */
@NullMarked
final class ServiceKeys {
  private record Busy(String key, String member, double rate) {}

  private ServiceKeys() {}

  /** The message omits the key, because a client may log it. */
  static String checkKey(@Nullable Object value) {
    String was = "not a string";
    if (value instanceof String key) {
      Bytes bytes = Bytes.ofText(key);
      boolean fits = !bytes.isEmpty() && bytes.length() <= KeyedAnnouncement.MAX_KEY_BYTES;
      if (fits && bytes.text().equals(key)) {
        return key;
      }
      was = fits ? "not valid Unicode" : bytes.length() + " bytes long";
    }
    throw FailureCode.BAD_REQUEST.failure(
        "key must be valid Unicode of 1 to %d bytes, was %s"
            .formatted(KeyedAnnouncement.MAX_KEY_BYTES, was));
  }

  static List<String> names(List<KeyedAnnouncement> servers) {
    return servers.stream().map(KeyedAnnouncement::member).toList();
  }

  /** See {@code schema/service-keys.json}. */
  static JsonObject busiest(String service, MemberAnswers answers) {
    List<Busy> all = new ArrayList<>();
    double total = 0;
    for (Map.Entry<String, JsonObject> answer : answers.byMember().entrySet()) {
      total += answer.getValue().getDouble("rate", 0.0);
      JsonObject keys = answer.getValue().getJsonObject("keys", new JsonObject());
      keys.fieldNames()
          .forEach(key -> all.add(new Busy(key, answer.getKey(), keys.getDouble(key))));
    }
    all.sort(Comparator.comparingDouble(Busy::rate).reversed().thenComparing(Busy::key));
    JsonArray keys = new JsonArray();
    for (Busy each : all.subList(0, Math.min(all.size(), ServicesEndpoint.MAX_KEYS))) {
      keys.add(
          new JsonObject()
              .put("key", each.key)
              .put("member", each.member)
              .put("rate", Math.round(100 * each.rate) / 100.0)
              .put("share", Math.round(10_000 * each.rate / total) / 10_000.0));
    }
    return JsonObject.of("service", service, "keys", keys, "silent", answers.silentToJson());
  }

  /**
   * See {@code schema/key-location.json}.
   *
   * @param ranked the servers, beginning with the one that ranks highest for the key
   */
  static JsonObject location(String key, List<KeyedAnnouncement> ranked, MemberAnswers answers) {
    JsonObject json = JsonObject.of("service", ranked.get(0).service(), "key", key);
    ranked.stream()
        .filter(ServiceList::ownsKeys)
        .findFirst()
        .ifPresent(owner -> json.put("owner", owner.member()));
    List<JsonObject> instances = new ArrayList<>();
    answers
        .byMember()
        .forEach(
            (member, answer) -> {
              if (answer.containsKey("state")) {
                instances.add(
                    new JsonObject()
                        .put("member", member)
                        .put("state", answer.getString("state"))
                        .put("waiting", answer.getLong("waiting")));
              }
            });
    boolean active =
        instances.stream().anyMatch(each -> !each.getString("state").equals("waiting"));
    if (active || answers.silent().isEmpty()) {
      json.put("active", active);
    }
    return json.put("instances", new JsonArray(instances)).put("silent", answers.silentToJson());
  }
}
