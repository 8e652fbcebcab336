package io.gossip.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.Schemas;
import io.gossip.bus.internal.Film;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberEvent;
import io.gossip.sim.Conditions;
import io.gossip.sim.Simulation;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tag values appear only in fields named {@code tags}, which the support bundle masks. */
class TagValuesTest {
  private static final String SECRET = "postgres://app:SECRET@db";

  @ParameterizedTest
  @CsvSource({
    "db, 2, This includes every member with the same db tag.",
    "db, 3, All of them have the same db tag.",
    "zone, 2, Outage in one zone: 2 of 8 members are unreachable"
  })
  void noGeneratedTextContainsAValue(String key, int tagged, String expected) {
    Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
    sim.startGroup(8);
    sim.runFor(10_000);
    for (String value : List.of("old-SECRET", SECRET)) {
      for (int i = 1; i <= tagged; i++) {
        sim.setTags("peer-" + i, Map.of(key, value));
      }
      sim.runFor(5_000);
    }
    sim.pause("peer-1", 60_000);
    sim.pause("peer-2", 60_000);
    sim.runFor(50_000);

    List<MemberEvent> events = sim.peer("peer-0").events();
    Film film =
        new Film(
            "peer-0",
            Simulation.START - 1,
            sim.now(),
            events.get(0).run(),
            0,
            List.of(),
            events,
            false);
    Health health =
        Health.of(
            Observation.of(
                sim.now(), sim.peer("peer-0").peer().members(sim.now()), new JsonObject()));
    Schemas.assertValid("cluster-health", health.toJson());
    assertEquals(health, Health.ofJson(new JsonObject(health.toJson().encode())));
    assertEquals(Map.of(key, SECRET), health.findings().get(0).tags());
    JsonObject history = History.of(film, List.of(), List.of()).toJson();
    Schemas.assertValid("history", history);
    assertTrue(history.encode().contains("old-SECRET → " + SECRET), "the dashboard shows values");

    JsonArray all =
        JsonArray.of(
            health.toJson(),
            history,
            HealthTimeline.toJson(HealthTimeline.of(film, List.of())),
            new JsonArray(events.stream().map(MemberEvent::reason).toList()));
    String texts = all.encode().replaceAll("\"tags\":\\{[^}]*}", "");
    assertTrue(texts.contains(expected), texts);
    assertTrue(texts.contains("changed: tag " + key), texts);
    assertFalse(texts.contains("SECRET"), texts);
  }
}
