package io.gossip.cli.debug;

import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.CommandFailed;
import io.gossip.isolation.JsonFormat;
import io.gossip.monitoring.BuildInfo;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the entries of a support bundle. It uses a fixed list of read-only routes, none of which
 * returns a credential, and reads no files.
 */
final class SupportBundle {
  private static final int MAX_EXPLAINED = 20;
  private static final List<String> SNAPSHOTS =
      List.of(
          "health",
          "stats",
          "drift",
          "members",
          "events",
          "state",
          "cluster",
          "services",
          "rtts",
          "samples");

  private final AgentApi agent;
  private final Redaction redaction;
  private final Map<String, String> entries = new LinkedHashMap<>();
  private final Map<String, String> omitted = new LinkedHashMap<>();

  private interface Request<T> {
    T send() throws CommandFailed, InterruptedException;
  }

  SupportBundle(AgentApi agent, Redaction redaction) {
    this.agent = agent;
    this.redaction = redaction;
  }

  /**
   * Returns the content by file name. A route that fails is listed in {@link #omitted}, because a
   * bundle is most needed when something is broken.
   *
   * @throws CommandFailed if the agent is unreachable or does not allow this client to read
   */
  Map<String, String> collect(Instant now, Duration history)
      throws CommandFailed, InterruptedException {
    JsonObject session = agent.get("session", Map.of());
    if (!session.getBoolean("mayRead", true)) {
      agent.get("stats", Map.of()); // Fails with the reason and the flags for logging in.
    }
    for (String route : SNAPSHOTS) {
      json(route + ".json", () -> agent.get(route, Map.of()));
    }
    Map<String, String> span =
        Map.of("from", Long.toString(Math.max(0, now.toEpochMilli() - history.toMillis())));
    json("history.json", () -> agent.get("film", span));
    json("recoveries.json", () -> agent.get("recoveries", span));
    json("audit.json", () -> agent.get("audit", span));
    json("why.json", this::explanations);
    json("ready.json", () -> JsonFormat.object(agent.text("/health/ready")));
    // Metrics have fixed names and labels, which a mask could only damage.
    add("metrics.txt", () -> agent.text("/metrics"));
    json("index.json", () -> index(now, session));
    return entries;
  }

  /** The reason for each missing entry, by file name. */
  Map<String, String> omitted() {
    return omitted;
  }

  /** Explains the agent itself, and the suspect and failed members that changed most recently. */
  private JsonObject explanations() throws CommandFailed, InterruptedException {
    List<String> names =
        agent.get("members", Map.of()).getJsonArray("members", new JsonArray()).stream()
            .map(JsonObject.class::cast)
            .filter(
                member ->
                    member.getBoolean("self", false)
                        || List.of("suspect", "failed").contains(member.getString("state")))
            .sorted(
                Comparator.comparing((JsonObject member) -> !member.getBoolean("self", false))
                    .thenComparingLong(member -> -member.getLong("since")))
            .limit(MAX_EXPLAINED)
            .map(member -> member.getString("name"))
            .toList();
    JsonArray all = new JsonArray();
    for (String name : names) {
      try {
        all.add(agent.getOfMember(name, "why", Map.of()));
      } catch (CommandFailed e) {
        all.add(new JsonObject().put("name", name).put("error", e.getMessage()));
      }
    }
    return new JsonObject().put("members", all);
  }

  private JsonObject index(Instant now, JsonObject session) {
    return new JsonObject()
        .put("createdAt", now.toString())
        .put(
            "client",
            new JsonObject()
                .put("version", BuildInfo.version())
                .put("java", Runtime.version().toString())
                .put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"))
                .put("arch", System.getProperty("os.arch")))
        .put("actions", session.getString("actions"))
        .put("reading", session.getString("reading"))
        .put("omitted", new JsonObject(Map.<String, Object>copyOf(omitted)));
  }

  private void json(String name, Request<JsonObject> request) throws InterruptedException {
    add(name, () -> JsonFormat.indented(redaction.of(request.send())) + "\n");
  }

  private void add(String name, Request<String> request) throws InterruptedException {
    try {
      entries.put(name, request.send());
    } catch (CommandFailed e) {
      omitted.put(name, String.valueOf(e.getMessage()));
    } catch (DecodeException e) {
      omitted.put(name, "the response is not JSON");
    }
  }
}
