package io.gossip.cli;

import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.TextRows;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The output of {@code gossip services}. Names, keys and errors cannot control the terminal. */
@NullMarked
final class ServicesText {
  private static final String NONE = "-";
  private static final String BREAK = System.lineSeparator();

  private ServicesText() {}

  /** Removes all other services and singletons from the list. */
  static void keepOnly(JsonObject json, String name) throws CommandFailed {
    int found = 0;
    for (String list : List.of("keyed", "singletons", "jobs")) {
      List<JsonObject> kept =
          items(json, list).stream().filter(each -> each.getString("name").equals(name)).toList();
      json.put(list, JsonObject.of("total", kept.size(), "items", new JsonArray(kept)));
      found += kept.size();
    }
    if (found == 0) {
      throw new CommandFailed("no keyed service, singleton or job named " + Printable.of(name));
    }
  }

  static String services(JsonObject json, boolean withServers) {
    List<JsonObject> keyed = items(json, "keyed");
    List<JsonObject> singletons = items(json, "singletons");
    List<String> parts = new ArrayList<>();
    parts.add(
        table(
            keyed,
            "SERVICE,SERVERS,KEYS,REQ/S,MEAN MS,P99 MS,PENDING,FAILED,NOT RUN,UNKNOWN",
            ServicesText::serviceRow));
    if (withServers && !keyed.isEmpty()) {
      parts.add(
          table(
              items(keyed.get(0), "members"),
              "SERVER,STATE,SHARE,KEYS,REQ/S,MEAN MS,P99 MS,WAITING,ERRORS,LOADS,RELEASES",
              ServicesText::serverRow));
    }
    parts.add(table(singletons, "SINGLETON,MEMBER,SINCE,LAST MOVE", ServicesText::singletonRow));
    List<JsonObject> jobs = items(json, "jobs");
    parts.add(table(jobs, "JOB,MEMBER,LAST RUN,RESULT,NEXT RUN", ServicesText::jobRow));
    List<String> notes = new ArrayList<>();
    keyed.forEach(each -> addErrors(notes, each));
    singletons.forEach(each -> addErrors(notes, each));
    jobs.forEach(each -> addErrors(notes, each));
    addOmitted(notes, json, "keyed", "keyed services");
    addOmitted(notes, json, "singletons", "singletons");
    addOmitted(notes, json, "jobs", "jobs");
    JsonObject activity = json.getJsonObject("activity");
    if (activity != null && activity.getLong("answered") < activity.getLong("members")) {
      notes.add(
          "the figures cover %d of %d members"
              .formatted(activity.getLong("answered"), activity.getLong("members")));
      addSilent(notes, activity);
    }
    parts.add(String.join(BREAK, notes));
    return join(parts, "no keyed services or singletons");
  }

  private static List<String> serviceRow(JsonObject service) {
    JsonObject calls = service.getJsonObject("calls", new JsonObject());
    JsonObject errors = calls.getJsonObject("errors", new JsonObject());
    return List.of(
        service.getString("name"),
        whole(service.getJsonObject("members"), "total"),
        whole(service, "activeKeys"),
        decimal(calls, "rate"),
        decimal(calls, "meanMillis"),
        whole(calls, "p99Millis"),
        whole(calls, "pending"),
        whole(errors, "failed"),
        whole(errors, "notRun"),
        whole(errors, "unknown"));
  }

  private static List<String> serverRow(JsonObject server) {
    JsonObject work = server.getJsonObject("work", new JsonObject());
    return List.of(
        server.getString("name"),
        server.getString("state"),
        share(server),
        whole(server, "activeKeys"),
        decimal(work, "rate"),
        decimal(work, "meanMillis"),
        whole(work, "p99Millis"),
        whole(work, "waiting"),
        handlerErrors(work),
        withFailures(work, "loads", "loadFailures"),
        withFailures(work, "releases", "releaseFailures"));
  }

  private static String handlerErrors(JsonObject work) {
    Long unexpected = work.getLong("errors");
    if (unexpected == null) {
      return NONE;
    }
    long all = unexpected + work.getLong("errorResponses", 0L);
    return all + (unexpected == 0 ? "" : " (" + unexpected + " unexpected)");
  }

  private static List<String> singletonRow(JsonObject singleton) {
    List<JsonObject> instances = items(singleton, "instances");
    String members =
        instances.stream()
            .map(
                each ->
                    each.getString("member")
                        + (each.getString("state").equals("running")
                            ? ""
                            : " (" + each.getString("state") + ")"))
            .collect(Collectors.joining(", "));
    return List.of(
        singleton.getString("name"),
        instances.isEmpty() ? "not running" : members,
        instances.size() == 1 ? time(instances.get(0).getLong("since")) : NONE,
        singleton.getJsonObject("lastMove", new JsonObject()).getString("text", NONE));
  }

  private static List<String> jobRow(JsonObject job) {
    JsonObject runs = job.getJsonObject("runs", new JsonObject());
    JsonObject last = runs.getJsonObject("last", new JsonObject());
    return List.of(
        job.getString("name"),
        job.getString("member", NONE),
        time(last.getLong("start")),
        last.isEmpty() ? NONE : last.containsKey("error") ? "failed" : "succeeded",
        time(runs.getLong("next")));
  }

  private static void addErrors(List<String> notes, JsonObject service) {
    for (JsonObject report : objects(service.getJsonArray("reports", new JsonArray()))) {
      notes.add(Printable.of(report.getString("title") + ": " + report.getString("text")));
    }
    addError(notes, service, "lastError", "last error");
    addError(notes, service, "lastErrorResponse", "last error response");
  }

  private static void addError(List<String> notes, JsonObject service, String field, String label) {
    JsonObject error = service.getJsonObject(field);
    if (error != null) {
      notes.add(
          Printable.of(
              "%s of %s (%s on %s, %s): %s"
                  .formatted(
                      label,
                      service.getString("name"),
                      error.getString("kind"),
                      error.getString("member"),
                      time(error.getLong("at")),
                      error.getString("text"))));
    }
  }

  static String busiest(JsonObject json) {
    List<JsonObject> keys = objects(json.getJsonArray("keys"));
    List<String> lines = new ArrayList<>();
    lines.add(
        keys.isEmpty()
            ? "no recent requests"
            : table(
                keys,
                "REQ/S,SHARE,SERVER,KEY",
                key ->
                    List.of(
                        decimal(key, "rate"),
                        share(key),
                        key.getString("member"),
                        key.getString("key"))));
    addSilent(lines, json);
    return String.join(BREAK, lines);
  }

  static String location(JsonObject json) {
    Boolean active = json.getBoolean("active");
    TextRows rows =
        new TextRows()
            .add("owner", Printable.of(json.getString("owner", "none")))
            .add("active", active == null ? "unknown" : active ? "yes" : "no");
    for (JsonObject each : objects(json.getJsonArray("instances"))) {
      rows.add(
          "state",
          Printable.of(
              "%s on %s, %d waiting"
                  .formatted(
                      each.getString("state"), each.getString("member"), each.getLong("waiting"))));
    }
    List<String> lines = new ArrayList<>(List.of(rows.text()));
    addSilent(lines, json);
    return String.join(BREAK, lines);
  }

  static String member(JsonObject json) {
    List<String> notes = new ArrayList<>();
    for (String list : List.of("keyed", "singletons", "addresses")) {
      addOmitted(notes, json, list, list.equals("keyed") ? "keyed services" : list);
    }
    if (!json.getJsonObject("locks", new JsonObject()).getBoolean("complete", true)) {
      notes.add("the cluster has more locks than were searched");
    }
    return join(
        List.of(
            table(
                items(json, "keyed"),
                "SERVICE,STATE,SHARE,KEYS",
                each ->
                    List.of(
                        each.getString("name"),
                        each.getString("state"),
                        share(each),
                        whole(each, "activeKeys"))),
            table(
                items(json, "singletons"),
                "SINGLETON,STATE",
                each -> List.of(each.getString("name"), each.getString("state"))),
            table(
                items(json, "locks"),
                "LOCK,SINCE,WAITING",
                each ->
                    List.of(
                        each.getString("name"),
                        time(each.getLong("since")),
                        whole(each, "waiting"))),
            table(
                items(json, "addresses"),
                "ADDRESS,HANDLERS",
                each -> List.of(each.getString("address"), whole(each, "handlers"))),
            String.join(BREAK, notes)),
        "no services, singletons, locks or addresses");
  }

  private static void addOmitted(List<String> notes, JsonObject json, String list, String what) {
    int shown = items(json, list).size();
    if (shown > 0 && shown < json.getJsonObject(list).getInteger("total")) {
      notes.add(
          "showing %d of %d %s"
              .formatted(shown, json.getJsonObject(list).getInteger("total"), what));
    }
  }

  private static void addSilent(List<String> notes, JsonObject json) {
    JsonArray silent = json.getJsonObject("silent").getJsonArray("items");
    if (!silent.isEmpty()) {
      notes.add(
          Printable.of(
              silent.stream()
                  .map(String::valueOf)
                  .collect(Collectors.joining(", ", "no response from ", ""))));
    }
  }

  private static String table(
      List<JsonObject> items, String heads, Function<JsonObject, List<String>> row) {
    TextRows rows = new TextRows().add(heads.split(",", -1));
    items.forEach(
        each -> rows.add(row.apply(each).stream().map(Printable::of).toArray(String[]::new)));
    return items.isEmpty() ? "" : rows.text();
  }

  private static String join(List<String> parts, String ifEmpty) {
    String text =
        parts.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(BREAK + BREAK));
    return text.isEmpty() ? ifEmpty : text;
  }

  private static String withFailures(JsonObject work, String all, String failed) {
    return whole(work, all)
        + (work.getLong(failed, 0L) == 0 ? "" : " (" + whole(work, failed) + " failed)");
  }

  private static String whole(JsonObject json, String field) {
    return json.containsKey(field) ? Numbers.whole(json.getDouble(field)) : NONE;
  }

  private static String decimal(JsonObject json, String field) {
    return json.containsKey(field) ? Numbers.digits(json.getDouble(field), 1) : NONE;
  }

  private static String share(JsonObject json) {
    return Numbers.whole(100 * json.getDouble("share")) + "%";
  }

  private static String time(@Nullable Long millis) {
    return millis == null
        ? NONE
        : Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static List<JsonObject> items(JsonObject parent, String list) {
    return objects(
        parent.getJsonObject(list, new JsonObject()).getJsonArray("items", new JsonArray()));
  }

  private static List<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast).toList();
  }
}
