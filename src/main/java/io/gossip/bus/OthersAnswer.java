package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.gossip.bus.wording.AttemptWords;
import io.gossip.bus.wording.Story;
import io.gossip.member.internal.SomeNames;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Other members' views of a member, returned by {@code gossip.why.others}.
 *
 * @param name the member's name
 * @param answers the responses by responder name, in order of arrival
 * @param silent the names of the members that did not respond
 */
public record OthersAnswer(String name, Map<String, Testimony> answers, List<String> silent) {
  public OthersAnswer {
    answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers)); // Map.copyOf is unordered.
    silent = List.copyOf(silent);
  }

  /** Describes the responses in sentences. Times are on the responders' clocks. */
  public List<String> sentences() {
    List<String> told = new ArrayList<>();
    answers.forEach((from, testimony) -> told.add(sentence(from, testimony)));
    if (!silent.isEmpty()) {
      told.add(SomeNames.all(silent) + " did not respond.");
    }
    return told.isEmpty() ? List.of("There are no other members to query.") : told;
  }

  private static String sentence(String from, Testimony testimony) {
    String sees =
        switch (testimony.state()) {
          case ALIVE -> " has seen it as alive";
          case SUSPECT -> " has seen it as suspect";
          case LEAVING -> " has seen it as leaving";
          case LEFT -> " has seen it as left";
          case DEAD -> " has seen it as failed";
        };
    String attempts = AttemptWords.of(testimony.evidence().attempts());
    return from
        + sees
        + " since "
        + Story.moment(testimony.since())
        + " UTC by its own clock"
        + (testimony.reason().isEmpty() ? "" : ": " + testimony.reason())
        + (attempts.isEmpty() ? "." : ". Probes: " + attempts + ".");
  }

  /** Encodes this reply in the format of {@code schema/why-others.json}. */
  public JsonObject toJson() {
    JsonArray told = new JsonArray();
    answers.forEach(
        (from, testimony) ->
            told.add(new JsonObject().put("from", from).mergeIn(testimony.toJson())));
    return new JsonObject()
        .put("name", name)
        .put("answers", told)
        .put("silent", new JsonArray(silent));
  }

  /** Decodes the output of {@link #toJson()}. */
  public static OthersAnswer ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    Map<String, Testimony> answers = new LinkedHashMap<>();
    for (Object each : fields.array("answers")) {
      JsonObject answer = Fields.object(each);
      answers.put(Fields.of(answer).text("from"), Testimony.ofJson(answer));
    }
    return new OthersAnswer(
        fields.text("name"),
        answers,
        fields.array("silent").stream().map(String::valueOf).toList());
  }
}
