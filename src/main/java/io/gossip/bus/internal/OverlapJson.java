package io.gossip.bus.internal;

import io.gossip.services.singleton.OverlapEvidence;
import io.gossip.services.singleton.OverlapEvidence.Outlived;
import io.gossip.services.singleton.OverlapEvidence.Overlap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** The fields of a singleton's marker that hold its {@link OverlapEvidence}. All are optional. */
@NullMarked
final class OverlapJson {
  private OverlapJson() {}

  static JsonObject encode(OverlapEvidence evidence) {
    JsonObject json = new JsonObject();
    evidence.ended().ifPresent(ended -> json.put("ended", ended));
    for (Outlived each : evidence.outlived()) {
      append(
          json,
          "outlived",
          JsonObject.of(
              "member", each.member(), "ended", each.ended(), "ageMillis", each.ageMillis()));
    }
    for (Overlap each : evidence.overlaps()) {
      append(
          json,
          "overlaps",
          JsonObject.of("member", each.member(), "until", each.until(), "millis", each.millis()));
    }
    return json;
  }

  private static void append(JsonObject json, String field, JsonObject element) {
    json.put(field, json.getJsonArray(field, new JsonArray()).add(element));
  }

  /** Skips what is malformed, so that the rest of the marker still counts. */
  static OverlapEvidence decode(JsonObject json) {
    List<Outlived> outlived = new ArrayList<>();
    for (JsonObject each : objects(json, "outlived")) {
      if (each.getValue("member") instanceof String member
          && each.getValue("ended") instanceof Number ended
          && each.getValue("ageMillis") instanceof Number age) {
        outlived.add(new Outlived(member, ended.longValue(), age.longValue()));
      }
    }
    List<Overlap> overlaps = new ArrayList<>();
    for (JsonObject each : objects(json, "overlaps")) {
      if (each.getValue("member") instanceof String member
          && each.getValue("until") instanceof Number until
          && until.longValue() >= 0
          && each.getValue("millis") instanceof Number millis) {
        overlaps.add(new Overlap(member, until.longValue(), millis.longValue()));
      }
    }
    OptionalLong ended =
        json.getValue("ended") instanceof Number id
            ? OptionalLong.of(id.longValue())
            : OptionalLong.empty();
    return new OverlapEvidence(ended, outlived, overlaps);
  }

  private static List<JsonObject> objects(JsonObject json, String field) {
    return json.getValue(field) instanceof JsonArray array
        ? array.stream().filter(JsonObject.class::isInstance).map(JsonObject.class::cast).toList()
        : List.of();
  }
}
