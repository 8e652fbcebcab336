package io.gossip.bus.internal;

import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** The {@code conditions} of {@code gossip.stats}. */
public final class ConditionJson {
  private static final String FIELD = "conditions";

  private ConditionJson() {}

  /** Adds the field, unless there are no conditions. */
  public static JsonObject addTo(JsonObject stats, List<Condition> conditions) {
    return conditions.isEmpty()
        ? stats
        : stats.put(FIELD, new JsonArray(conditions.stream().map(ConditionJson::encode).toList()));
  }

  /** Empty if the field is missing. */
  public static List<Condition> of(JsonObject stats) {
    return stats.getJsonArray(FIELD, new JsonArray()).stream()
        .map(each -> decode(Fields.of(each)))
        .toList();
  }

  /**
   * Appends a peer's own problems to the fields {@code problems}, {@code conditions} and {@code
   * ownProblems}. A notice goes only into the last, because alerts count the first.
   *
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Javadoc allows @hidden on methods.
  public static JsonObject addProblems(JsonObject stats, List<Problem> problems) {
    JsonArray lines = stats.getJsonArray("problems", new JsonArray()).copy();
    List<Condition> conditions = new ArrayList<>(of(stats));
    JsonArray typed = stats.getJsonArray(ProblemJson.OWN, new JsonArray()).copy();
    for (Problem problem : problems) {
      typed.add(ProblemJson.encode(PeerProblems.complete(problem)));
      if (PeerProblems.isNotice(problem)) {
        continue;
      }
      String line = PeerProblems.line(problem);
      stats.put("problems", lines.add(line));
      if (!List.of(PeerProblems.OTHER, DataProblems.DISK_FAILED).contains(problem.code())) {
        conditions.add(new Condition(problem.code(), line, problem.members(), problem.since()));
      }
    }
    return addTo(stats.put(ProblemJson.OWN, typed), conditions);
  }

  private static JsonObject encode(Condition condition) {
    return new JsonObject()
        .put("code", condition.code())
        .put("text", condition.text())
        .put("members", new JsonArray(condition.members()))
        .put("since", condition.since());
  }

  private static Condition decode(Fields fields) {
    return new Condition(
        fields.text("code"),
        fields.text("text"),
        fields.array("members").stream().map(String::valueOf).toList(),
        fields.number("since"));
  }
}
