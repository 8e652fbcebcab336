package io.gossip.web.api;

import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.bus.internal.KeyedFigures;
import io.gossip.services.singleton.Move;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds what the members have reported about their services to a {@link ServiceList}. */
@NullMarked
final class ServiceActivity {
  private static final Comparator<JsonObject> BY_TIME =
      Comparator.comparingLong(each -> each.getLong("at"));

  private final MemberAnswers answers;
  private final long now;

  /** The reports by service and member. */
  private final Map<String, Map<String, JsonObject>> keyed = new TreeMap<>();

  private final Map<String, Map<String, JsonObject>> singletons = new TreeMap<>();
  private final Map<String, Map<String, JsonObject>> jobs = new TreeMap<>();
  private final Set<String> called = new TreeSet<>();

  ServiceActivity(MemberAnswers answers, long now) {
    this.answers = answers;
    this.now = now;
    answers
        .byMember()
        .forEach(
            (member, answer) -> {
              index(keyed, member, answer.getJsonObject("keyed"));
              index(singletons, member, answer.getJsonObject("singletons"));
              index(jobs, member, answer.getJsonObject("jobs"));
            });
    keyed.forEach(
        (service, reports) -> {
          if (sum(reports).called()) {
            called.add(service);
          }
        });
  }

  private static void index(
      Map<String, Map<String, JsonObject>> index, String member, JsonObject reports) {
    for (String name : reports.fieldNames()) {
      index.computeIfAbsent(name, any -> new TreeMap<>()).put(member, reports.getJsonObject(name));
    }
  }

  /** The keyed services that a member has called recently. */
  Set<String> called() {
    return called;
  }

  /**
   * Returns the list with the activity.
   *
   * @param members the number of members that may have figures
   */
  JsonObject addTo(ServiceList list, int members) {
    JsonObject json = list.toJson(called);
    items(json, "keyed").forEach(each -> addKeyed(each, list.servers(each.getString("name"))));
    items(json, "singletons").forEach(this::addSingleton);
    if (json.containsKey("jobs")) {
      items(json, "jobs")
          .forEach(job -> JobList.addRuns(job, jobs.getOrDefault(job.getString("name"), Map.of())));
    }
    return json.put(
        "activity",
        new JsonObject()
            .put("at", now)
            .put("windowMillis", KeyedFigures.WINDOW_MILLIS)
            .put("stepMillis", KeyedFigures.STEP_MILLIS)
            .put("members", members)
            .put("answered", answers.byMember().size())
            .put("silent", answers.silentToJson()));
  }

  private void addKeyed(JsonObject service, List<KeyedAnnouncement> servers) {
    Map<String, JsonObject> reports = keyed.get(service.getString("name"));
    if (reports == null) {
      return;
    }
    KeyedFigures sum = sum(reports);
    service.put("calls", sum.calls());
    // Without a server's report, zeros would claim that the servers are idle.
    if (servers.stream().anyMatch(server -> reports.containsKey(server.member()))) {
      service.put("work", sum.work());
    }
    addLastErrors(service, reports);
    long activeKeys = 0;
    for (KeyedAnnouncement server : servers) {
      JsonObject report = reports.get(server.member());
      activeKeys += report == null ? server.activeKeys() : report.getLong("activeKeys");
    }
    service.put("activeKeys", activeKeys);
    for (JsonObject server : items(service, "members")) {
      String name = server.getString("name");
      JsonObject report = reports.get(name);
      if (report != null) {
        server.put("activeKeys", report.getLong("activeKeys"));
        server.put("work", new KeyedFigures().add(report).work());
        addLastErrors(server, Map.of(name, report));
      }
    }
  }

  private void addSingleton(JsonObject singleton) {
    Map<String, JsonObject> reports =
        singletons.getOrDefault(singleton.getString("name"), Map.of());
    String running = null;
    for (JsonObject instance : items(singleton, "instances")) {
      JsonObject report = reports.get(instance.getString("member"));
      if (instance.getString("state").equals("running")) {
        running = instance.getString("member");
        if (report != null && report.containsKey("runningMillis")) {
          instance.put("since", now - report.getLong("runningMillis"));
        }
      }
    }
    lastMove(reports, running).ifPresent(move -> singleton.put("lastMove", move));
    addLastErrors(singleton, reports);
  }

  /**
   * Prefers the report of the member that runs the singleton. A member that was cut off has seen it
   * fail and return, although it never stopped.
   */
  private Optional<JsonObject> lastMove(Map<String, JsonObject> reports, @Nullable String running) {
    Map<String, JsonObject> moves = new TreeMap<>();
    reports.forEach(
        (member, report) -> {
          JsonObject move = report.getJsonObject("lastMove");
          if (move != null
              && Objects.equals(move.getString("to"), running)
              && (member.equals(running) || !move.getString("from").equals(running))) {
            moves.put(member, move(move));
          }
        });
    return running != null && moves.containsKey(running)
        ? Optional.of(moves.get(running))
        : moves.values().stream().max(BY_TIME);
  }

  private JsonObject move(JsonObject reported) {
    String from = reported.getString("from");
    String reason = reported.getString("reason");
    String text = Move.Reason.of(reason).orElse(Move.Reason.STOPPED).explain(from);
    JsonObject move = JsonObject.of("at", now - reported.getLong("ageMillis"), "from", from);
    if (reported.getString("to") != null) {
      move.put("to", reported.getString("to"));
    }
    return move.put("reason", reason).put("text", text);
  }

  /** Error responses have their own field, because frequent ones would hide a rare fault. */
  private void addLastErrors(JsonObject target, Map<String, JsonObject> reports) {
    for (String field : List.of("lastError", "lastErrorResponse")) {
      reports.entrySet().stream()
          .filter(report -> report.getValue().containsKey(field))
          .map(report -> error(report.getKey(), report.getValue().getJsonObject(field)))
          .max(BY_TIME)
          .ifPresent(error -> target.put(field, error));
    }
  }

  private JsonObject error(String member, JsonObject reported) {
    return new JsonObject()
        .put("at", now - reported.getLong("ageMillis"))
        .put("member", member)
        .put("kind", reported.getString("kind"))
        .put("text", reported.getString("text"));
  }

  private static KeyedFigures sum(Map<String, JsonObject> reports) {
    KeyedFigures sum = new KeyedFigures();
    reports.values().forEach(sum::add);
    return sum;
  }

  private static List<JsonObject> items(JsonObject parent, String list) {
    return ServiceList.objects(parent.getJsonObject(list).getJsonArray("items"));
  }
}
