package io.gossip.cli.demo;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.SUSPECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MeasurementsTest {
  private long now = 1_000;
  private final Measurements measurements = new Measurements(() -> now);

  @BeforeEach
  void startThreePeers() {
    for (String peer : List.of("a", "b", "c")) {
      measurements.intact(peer, true);
      measurements.view(peer, Map.of("a", ALIVE, "b", ALIVE, "c", ALIVE));
    }
    measurements.singleton("a", true);
    measurements.answered("b", "one", "a", now);
    measurements.answered("b", "two", "a", now);
    measurements.answered("b", "three", "c", now);
  }

  private Long effect(String field) {
    return measurements.toJson().getJsonObject("effect").getLong(field);
  }

  @Test
  void eachTimeEndsWithTheLastWitnessOrKey() {
    measurements.begin(Action.CRASH, "a");
    now += 20;
    measurements.saw("b", "a", DEAD);
    measurements.saw("c", "a", SUSPECT);
    measurements.answered("b", "one", "c", now);
    assertNull(effect("goneMillis"));
    assertNull(effect("keysMillis"));
    now += 40;
    measurements.saw("c", "a", DEAD);
    assertEquals(List.of("two"), measurements.keysToCheck("b"));
    assertEquals(List.of(), measurements.keysToCheck("c"));
    now += 10;
    measurements.answered("c", "two", "b", now);
    now += 100;
    measurements.singleton("b", true);
    assertEquals(60, effect("goneMillis"));
    assertEquals(70, effect("keysMillis"));
    assertEquals(170, effect("singletonMillis"));
  }

  @Test
  void aPeerThatWasCutOffIsNotAWitnessOfThatTime() {
    measurements.begin(Action.CUT, "a");
    measurements.saw("b", "a", DEAD);
    measurements.saw("c", "a", DEAD);
    long duringCut = now;
    measurements.answered("a", "three", "a", duringCut);
    measurements.failed("b", duringCut);
    now += 15_000;
    measurements.returning("a");
    measurements.intact("a", true);
    measurements.failed("a", duringCut);
    now += 300;
    measurements.saw("b", "a", ALIVE);
    measurements.saw("c", "a", ALIVE);
    JsonObject json = measurements.toJson();
    assertEquals(List.of(1L, 1L), List.of(json.getLong("requests"), json.getLong("failures")));
    assertEquals(List.of("three"), measurements.ofPeer("c").getJsonArray("keys").getList());
    assertEquals(300, effect("aliveMillis"));
  }

  @Test
  void aRequestWaitsUntilItEndsOrItsCallerIsBroken() {
    measurements.begin(Action.CUT, "a");
    long start = now;
    List.of("a", "b", "b", "b", "c").forEach(measurements::sent);
    assertEquals(0, measurements.toJson().getLong("waiting"));
    now += 3_000;
    assertEquals(4, measurements.toJson().getLong("waiting"));
    measurements.answered("b", "one", "c", start);
    measurements.failed("b", start);
    assertEquals(2, measurements.toJson().getLong("waiting"));
    measurements.begin(Action.CRASH, "c");
    assertEquals(1, measurements.toJson().getLong("waiting"));
  }

  @Test
  void aRequestCountsInThePeriodInWhichItWasSent() {
    measurements.begin(Action.CUT, "a");
    long duringCut = now;
    List.of("b", "b", "b").forEach(measurements::sent);
    measurements.failed("b", duringCut);
    now += 15_000;
    measurements.returning("a");
    long afterCut = measurements.sent("b");
    now += 5;
    measurements.failed("b", duringCut);
    measurements.answered("b", "one", "a", afterCut);
    assertEquals(15_000, effect("returnMillis"));
    assertEquals(List.of(2L, 1L), byPeriod("requests"));
    assertEquals(List.of(2L, 0L), byPeriod("failures"));
    assertEquals(List.of(1L, 0L), byPeriod("waiting"));
    assertEquals(List.of(15_005L, 5L), byPeriod("longestMillis"));

    measurements.begin(Action.CRASH, "c");
    measurements.failed("b", duringCut);
    assertEquals(List.of(0L), byPeriod("failures"));
  }

  private List<Long> byPeriod(String field) {
    return measurements.toJson().getJsonArray("periods").stream()
        .map(period -> ((JsonObject) period).getLong(field))
        .toList();
  }

  @Test
  void withoutAWitnessNothingIsKnownToAll() {
    measurements.intact("b", false);
    measurements.intact("c", false);
    measurements.begin(Action.CRASH, "a");
    measurements.saw("b", "a", DEAD);
    assertNull(effect("goneMillis"));
  }
}
