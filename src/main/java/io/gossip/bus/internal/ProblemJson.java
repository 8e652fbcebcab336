package io.gossip.bus.internal;

import io.gossip.member.internal.Problem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The field {@code reports} of {@code gossip.stats}, and of the state key that carries them. */
@NullMarked
public final class ProblemJson {
  /** The field with the problems that only this member lists. */
  public static final String OWN = "ownProblems";

  private static final String FIELD = "reports";
  private static final Pattern CODE = Pattern.compile("[a-z0-9-]{1,40}");

  private ProblemJson() {}

  /** Adds the field, unless there are no problems. */
  public static JsonObject addTo(JsonObject parent, List<Problem> problems) {
    return problems.isEmpty()
        ? parent
        : parent.put(FIELD, new JsonArray(problems.stream().map(ProblemJson::encode).toList()));
  }

  /**
   * Reads the field, which may be missing. Ignores unknown fields of a problem.
   *
   * @throws ClassCastException if a field is missing or has the wrong type
   */
  public static List<Problem> in(JsonObject parent) {
    return in(parent, FIELD);
  }

  public static List<Problem> in(JsonObject parent, String field) {
    return as(JsonArray.class, parent.getValue(field, new JsonArray())).stream()
        .map(each -> decode(as(JsonObject.class, each)))
        .toList();
  }

  public static JsonObject encode(Problem problem) {
    return new JsonObject()
        .put("code", problem.code())
        .put("subject", problem.subject())
        .put("critical", problem.critical())
        .put("title", problem.title())
        .put("text", problem.text())
        .put("advice", problem.advice())
        .put("members", new JsonArray(problem.members()))
        .put("since", problem.since());
  }

  static Problem decode(JsonObject json) {
    return new Problem(
        code(json),
        as(String.class, json.getValue("subject")),
        as(Boolean.class, json.getValue("critical")),
        as(String.class, json.getValue("title")),
        as(String.class, json.getValue("text")),
        as(String.class, json.getValue("advice")),
        as(JsonArray.class, json.getValue("members")).stream().map(String::valueOf).toList(),
        as(Number.class, json.getValue("since")).longValue());
  }

  private static String code(JsonObject problem) {
    String code = as(String.class, problem.getValue("code"));
    if (!CODE.matcher(code).matches()) {
      throw new ClassCastException("code must consist of lowercase letters, digits and hyphens");
    }
    return code;
  }

  static <T> T as(Class<T> type, @Nullable Object value) {
    if (!type.isInstance(value)) {
      throw new ClassCastException("expected a " + type.getSimpleName());
    }
    return type.cast(value);
  }
}
