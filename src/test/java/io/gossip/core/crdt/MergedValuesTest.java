package io.gossip.core.crdt;

import static io.gossip.core.crdt.Parts.json;
import static io.gossip.core.crdt.Parts.register;
import static io.gossip.core.crdt.Parts.set;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.core.crdt.LastWriteRegister.Write;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;

/** Values that many write: what merging must not depend on, and what survives. */
class MergedValuesTest {
  private static final int SEEDS = 200;
  private static final int PEERS = 4;

  @Test
  void mergingSetsDependsOnNothingButWhatIsMerged() {
    for (long seed : Seeds.stream(SEEDS).toArray()) {
      Random random = new Random(seed);
      List<ObservedRemoveSet> replicas = new ArrayList<>();
      for (int i = 0; i < PEERS; i++) {
        replicas.add(ObservedRemoveSet.EMPTY);
      }
      for (int step = 0; step < 60; step++) {
        int at = random.nextInt(PEERS);
        replicas.set(at, changed(random, replicas, at));
      }
      assertLattice(replicas, ObservedRemoveSet::merge, "seed " + seed);
      for (ObservedRemoveSet replica : replicas) {
        JsonObject json = json(replica, "p");
        assertEquals(replica, set(json, 100));
      }
    }
  }

  /** What each peer holds by itself when it changes it, its clock standing still now and then. */
  private static ObservedRemoveSet changed(
      Random random, List<ObservedRemoveSet> replicas, int at) {
    ObservedRemoveSet replica = replicas.get(at);
    String element = "e" + random.nextInt(5);
    return switch (random.nextInt(4)) {
      case 0, 1 -> replica.add("p" + at, element, random.nextInt(3));
      case 2 -> replica.remove(element);
      default -> replica.merge(replicas.get(random.nextInt(PEERS)));
    };
  }

  @Test
  void mergingRegistersDependsOnNothingButWhatIsMerged() {
    for (long seed : Seeds.stream(SEEDS).toArray()) {
      Random random = new Random(seed);
      List<LastWriteRegister> replicas = new ArrayList<>();
      for (int i = 0; i < PEERS; i++) {
        replicas.add(LastWriteRegister.EMPTY);
      }
      for (int step = 0; step < 60; step++) {
        int at = random.nextInt(PEERS);
        LastWriteRegister replica = replicas.get(at);
        replicas.set(
            at,
            random.nextBoolean()
                ? replica.set("p" + at, "" + step, 1_000 - random.nextInt(50))
                : replica.merge(replicas.get(random.nextInt(PEERS))));
      }
      assertLattice(replicas, LastWriteRegister::merge, "seed " + seed);
    }
  }

  private static <V extends Part<V>> void assertLattice(
      List<V> values, BinaryOperator<V> merge, String seed) {
    for (V a : values) {
      assertEquals(a, merge.apply(a, a), seed);
      for (V b : values) {
        V ab = merge.apply(a, b);
        assertEquals(ab, merge.apply(b, a), seed);
        assertEquals(ab, merge.apply(ab, b), seed);
        assertEquals(ab.compacted().equals(a.compacted()), a.covers(b), seed);
        for (V c : values) {
          assertEquals(merge.apply(ab, c), merge.apply(a, merge.apply(b, c)), seed);
        }
      }
    }
  }

  @Test
  void aSetDoesWhatItsAuthorsHaveSeen() {
    for (long seed : Seeds.stream(SEEDS).toArray()) {
      Random random = new Random(seed);
      ObservedRemoveSet all = ObservedRemoveSet.EMPTY;
      Set<String> expected = new TreeSet<>();
      for (int step = 0; step < 100; step++) {
        String element = "e" + random.nextInt(8);
        if (random.nextInt(3) > 0) {
          all = all.merge(all.add("p" + random.nextInt(PEERS), element, step));
          expected.add(element);
        } else {
          all = all.merge(all.remove(element));
          expected.remove(element);
        }
        assertEquals(expected, all.elements(), "seed " + seed);
      }
    }
  }

  @Test
  void anAddThatARemoveDidNotSeeSurvivesIt() {
    ObservedRemoveSet both = ObservedRemoveSet.EMPTY.add("a", "x", 1);
    ObservedRemoveSet removed = both.remove("x");
    ObservedRemoveSet again = both.add("b", "x", 1);
    assertEquals(Set.of("x"), removed.merge(again).elements());
    assertEquals(Set.of(), removed.merge(both).elements(), "what it saw does not come back");
  }

  @Test
  void aProcessThatForgotItsCounterAddsAllTheSame() {
    ObservedRemoveSet others = ObservedRemoveSet.EMPTY.add("a", "x", 1_000).remove("x");
    ObservedRemoveSet fresh = ObservedRemoveSet.EMPTY.add("a", "x", 2_000);
    assertEquals(Set.of("x"), others.merge(fresh).elements());
  }

  @Test
  void theLastWriterWinsAndWhatItDidNotKnowIsShown() {
    LastWriteRegister a = LastWriteRegister.EMPTY.set("a", "1", 1_000);
    LastWriteRegister b = LastWriteRegister.EMPTY.set("b", "2", 1_001);
    LastWriteRegister both = a.merge(b);
    assertEquals("2", both.winner().orElseThrow().json());
    assertEquals(List.of("1"), both.losers().stream().map(Write::json).toList());
    LastWriteRegister settled = both.set("a", "3", 500);
    assertEquals("3", settled.winner().orElseThrow().json(), "later, though its clock is not");
    assertEquals(List.of(), settled.losers(), "it had seen both");
    assertTrue(LastWriteRegister.EMPTY.winner().isEmpty());
  }

  @Test
  void aWriteAndItsCopyComeOutOfJsonAsTheyWentIn() {
    LastWriteRegister write =
        LastWriteRegister.EMPTY.set("b\"", "1", 7).set("a", "{\"v\":[1.5,null]}", 7).compacted();
    assertEquals(write, register("a", json(write, "a"), 0));
    assertEquals(write, register("keeper", json(write, "keeper"), 0));
  }

  @Test
  void partsHaveTheFormatOfEarlierReleases() {
    LastWriteRegister write = LastWriteRegister.EMPTY.set("b", "1", 7).set("a", "true", 8);
    String fields =
        """
        "millis":8,"counter":0,"value":true,"seen":{"b":{"millis":7,"counter":0}}\
        """;
    assertEquals("{" + fields + "}", write.encode("a").text());
    assertEquals("{" + fields + ",\"writer\":\"a\"}", write.encode("c").text());
    assertEquals(
        "{\"elements\":{\"x\":[[\"a\",5]]},\"known\":{\"a\":5}}",
        ObservedRemoveSet.EMPTY.add("a", "x", 5).encode("c").text());
  }

  @Test
  void anyStringIsAnElement() {
    String odd = "\"\\/\n\0 é😀";
    ObservedRemoveSet added = ObservedRemoveSet.EMPTY.add(odd, odd, 1);
    assertEquals(added, set(json(added, "a"), 1));
  }

  @Test
  void anElementStaysRemovedAfterItsWritersCounterIsDropped() {
    long day = 86_400_000;
    ObservedRemoveSet stored = ObservedRemoveSet.EMPTY.add("first", "eve", day);
    ObservedRemoveSet current = stored.add("first", "ada", day).remove("eve");
    for (int run = 2; run < 100; run++) {
      current = current.add("run-" + run, "ada", run * day);
      current = set(json(current, "a"), run * day);
    }
    assertEquals(16, json(current, "a").getJsonObject("known").size());
    assertEquals(Set.of("ada"), current.merge(stored).elements());
    ObservedRemoveSet concurrent = ObservedRemoveSet.EMPTY.add("apart", "bob", 98 * day + 1);
    assertEquals(Set.of("ada", "bob"), current.merge(concurrent).elements());
  }

  /** Each pod adds its element and removes that of its predecessor, whose state then expires. */
  @Test
  @LongSimulation
  void aSetStaysSmallWhenItsWritersNeverReturn() {
    JsonObject idle =
        json(ObservedRemoveSet.EMPTY.add("idle", "removed", 1).add("idle", "kept", 2), "idle");
    JsonObject last = idle;
    for (int pod = 0; pod < 2_000; pod++) {
      long now = 10L + pod;
      ObservedRemoveSet next =
          set(idle, now)
              .merge(set(last, now))
              .remove("removed")
              .remove("job-" + (pod - 1))
              .add("checkout-7d9f8b6c5d-" + pod, "job-" + pod, now);
      last = json(next, "pod");
    }
    assertEquals(256, last.getJsonObject("known").size());
    ObservedRemoveSet all = set(last, 9_999).merge(set(idle, 9_999));
    assertEquals(Set.of("job-1999", "kept"), all.elements());
  }
}
