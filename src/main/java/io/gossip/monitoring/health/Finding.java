package io.gossip.monitoring.health;

import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.member.internal.SomeNames;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One thing that affects the health of the cluster.
 *
 * @param code the kind of finding
 * @param title a headline without a final period
 * @param text details in complete sentences; may be empty
 * @param advice what the operator should do; may be empty
 * @param members the members concerned
 * @param since epoch milliseconds of the start; 0 if unknown
 * @param tags the tags that the title or text refers to. Their values may be secret and appear
 *     nowhere else.
 * @param subject the service, singleton or request name concerned; otherwise empty
 */
public record Finding(
    String code,
    Severity severity,
    String title,
    String text,
    String advice,
    List<String> members,
    long since,
    Map<String, String> tags,
    String subject) {
  private static final int NAMES_PER_LINE = 8;

  public Finding {
    members = List.copyOf(members);
    tags = Map.copyOf(tags);
  }

  /** A finding without a subject. */
  public Finding(
      String code,
      Severity severity,
      String title,
      String text,
      String advice,
      List<String> members,
      long since,
      Map<String, String> tags) {
    this(code, severity, title, text, advice, members, since, tags, "");
  }

  /** A finding that refers to no tag. */
  public Finding(
      String code,
      Severity severity,
      String title,
      String text,
      String advice,
      List<String> members,
      long since) {
    this(code, severity, title, text, advice, members, since, Map.of());
  }

  public static Finding of(Problem problem) {
    return new Finding(
        problem.code(),
        severity(problem),
        problem.title(),
        Words.sentence(problem.text()),
        problem.advice(),
        problem.members(),
        problem.since(),
        Map.of(),
        problem.subject());
  }

  private static Severity severity(Problem problem) {
    if (problem.critical()) {
      return Severity.CRITICAL;
    }
    return PeerProblems.isNotice(problem) ? Severity.NOTICE : Severity.WARNING;
  }

  Finding about(String name) {
    return new Finding(code, severity, title, text, advice, members, since, tags, name);
  }

  /** What identifies it in the history, so that each service has entries of its own. */
  String id() {
    return subject.isEmpty() ? code : code + "." + subject;
  }

  Finding withAdvice(String other) {
    return new Finding(code, severity, title, text, other, members, since, tags, subject);
  }

  Finding withTags(Map<String, String> referred) {
    return new Finding(code, severity, title, text, advice, members, since, referred);
  }

  /** The title, members and text on one line. */
  public String line() {
    String names = members.isEmpty() ? "" : " (" + SomeNames.of(members, NAMES_PER_LINE) + ")";
    return title + names + (text.isEmpty() ? "" : ". " + text);
  }

  JsonObject toJson(int maxMembers) {
    JsonObject json =
        new JsonObject()
            .put("code", code)
            .put("severity", severity.text())
            .put("title", title)
            .put("text", text)
            .put("advice", advice)
            .put("members", new JsonArray(members.stream().limit(maxMembers).toList()))
            .put("count", members.size());
    if (!subject.isEmpty()) {
      json.put("subject", subject);
    }
    if (!tags.isEmpty()) {
      json.put("tags", new JsonObject(new TreeMap<String, Object>(tags)));
    }
    return since > 0 ? json.put("since", since) : json;
  }

  static Finding ofJson(JsonObject json) {
    Map<String, String> tags = new TreeMap<>();
    json.getJsonObject("tags", new JsonObject())
        .forEach(tag -> tags.put(tag.getKey(), String.valueOf(tag.getValue())));
    return new Finding(
        json.getString("code"),
        Severity.ofText(json.getString("severity")),
        json.getString("title"),
        json.getString("text"),
        json.getString("advice"),
        Words.texts(json.getJsonArray("members")),
        json.getLong("since", 0L),
        tags,
        json.getString("subject", ""));
  }
}
