package io.gossip.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.member.Dialect;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberState;
import io.gossip.services.keyed.RendezvousHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyAssignmentTest {
  private static final OwnershipOptions WEIGHTED = new OwnershipOptions().setWeightTag("weight");
  private static final int SEEDS = 40;
  private static final int KEYS = 200;

  /** The values come from an independent implementation of the manual's specification. */
  @ParameterizedTest
  @CsvSource({
    "alice, 3507d047a67c08f4, cf3046ee2b7e8, a c b, c a b",
    "bob, f6493629e5654ae0, 342ff1efa783d, c b a, c b a",
    "carol, 2b10fd687aea520e, 55884d8cb7b6c, c a b, c b a",
    "dave, abbc8a044db68a46, 502e05a77cc4e, a c b, c b a",
    "user:7, e1adaa0a6ddf082e, a3b0c0ba1aa60, a b c, c b a",
    "Zoë, 3f8a1b8741a8d7b9, d47aa35f5a9f1, a c b, c a b"
  })
  void matchesThePublishedTestVectors(
      String key, String hash, String draw, String equal, String weighted) throws IOException {
    long keyHash = RendezvousHash.of(key);
    assertEquals(hash, "%016x".formatted(keyHash));
    assertEquals(draw, "%013x".formatted(RendezvousHash.draw(keyHash, RendezvousHash.of("a"))));
    List<Member> members = List.of(weighing("a", "1"), weighing("b", "4"), weighing("c", "16"));
    KeyAssignment unweighted = KeyAssignment.of(members, new OwnershipOptions());
    assertEquals(equal, String.join(" ", names(unweighted.owners(key, 3))));
    assertEquals(weighted, String.join(" ", names(assign(members).owners(key, 3))));
    String row = "|`%s` |`%s` |`%s` |%s |%s".formatted(key, hash, draw, equal, weighted);
    assertTrue(
        Files.readString(Path.of("src/main/asciidoc/internals/wire.adoc")).contains(row), row);
  }

  @Test
  void equalViewsGiveEqualOwners() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      List<Member> members = randomMembers(random);
      List<Member> elsewhere = new ArrayList<>();
      for (Member member : members) {
        Map<String, String> tags = new HashMap<>(member.tags());
        tags.put("version", "2");
        elsewhere.add(
            new Member(
                member.name(),
                MemberAddress.parse("10.0.0.2:1"),
                MemberState.SUSPECT,
                9,
                tags,
                random.nextInt(1_000),
                elsewhere.isEmpty(),
                Dialect.MEMBERLIST,
                MemberDetails.NONE));
      }
      Collections.shuffle(elsewhere, random);
      KeyAssignment one = assign(members);
      KeyAssignment other = assign(elsewhere);
      assertTrue(one.equivalentTo(other), "seed " + seed);
      for (int key = 0; key < KEYS; key++) {
        assertEquals(owner(one, key), owner(other, key), "seed " + seed);
        assertEquals(owners(one, key, 4), owners(other, key, 4), "seed " + seed);
      }
    }
  }

  /** A join and a leave are the same pair of views, in opposite order. */
  @Test
  void aJoinOrLeaveMovesOnlyThatMembersKeys() {
    int moved = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      List<Member> members = randomMembers(new Random(seed));
      String changing = members.get(0).name();
      KeyAssignment with = assign(members);
      KeyAssignment without = assign(members.subList(1, members.size()));
      for (int key = 0; key < KEYS; key++) {
        if (owner(with, key).equals(changing)) {
          moved++;
        } else {
          assertEquals(owner(with, key), owner(without, key), "seed " + seed);
        }
        List<String> kept = new ArrayList<>(owners(with, key, 3));
        kept.remove(changing);
        assertTrue(owners(without, key, 3).containsAll(kept), "seed " + seed);
      }
    }
    assertTrue(moved > 0);
  }

  @Test
  void raisingAWeightMovesKeysOnlyToThatMember() {
    KeyAssignment before = assign(List.of(weighing("a", "1"), member("b"), member("c")));
    KeyAssignment after = assign(List.of(weighing("a", "2"), member("b"), member("c")));
    List<String> receivers =
        IntStream.range(0, 1_000)
            .filter(key -> !owner(before, key).equals(owner(after, key)))
            .mapToObj(key -> owner(after, key))
            .distinct()
            .toList();
    assertEquals(List.of("a"), receivers);
  }

  @Test
  @Slow
  void loadIsWithinTenPercentOfEvenForAHundredMembersAndAMillionKeys() {
    List<Member> members = IntStream.range(0, 100).mapToObj(i -> member("node-" + i)).toList();
    Map<String, Integer> load = load(assign(members), 1_000_000);
    assertEquals(100, load.size());
    load.forEach((name, keys) -> assertEquals(10_000, keys, 1_000, name));
  }

  @Test
  void loadIsProportionalToWeight() {
    List<Member> members =
        List.of(
            weighing("half", "0.5"),
            member("default"),
            weighing("one", "1.0"),
            weighing("large", "7.5"),
            weighing("drained", "0"));
    Map<String, Integer> load = load(assign(members), 100_000);
    Map<String, Integer> expected =
        Map.of("half", 5_000, "default", 10_000, "one", 10_000, "large", 75_000);
    assertEquals(expected.keySet(), load.keySet());
    expected.forEach((name, keys) -> assertEquals(keys, load.getOrDefault(name, 0), 500, name));
  }

  @Test
  void ownersStartWithTheOwnerAndUseEveryZoneBeforeRepeatingOne() {
    for (int seed = 0; seed < SEEDS; seed++) {
      List<Member> members = randomMembers(new Random(seed));
      KeyAssignment assignment = assign(members);
      for (int key = 0; key < 20; key++) {
        List<Member> all = assignment.owners("user:" + key, Integer.MAX_VALUE);
        assertEquals(
            names(members).stream().sorted().toList(), names(all).stream().sorted().toList());
        assertEquals(owner(assignment, key), all.get(0).name());
        assertEquals(names(all.subList(0, 2)), owners(assignment, key, 2));
        Map<String, Integer> uses = new HashMap<>();
        List<Integer> rounds = new ArrayList<>();
        for (Member owner : all) {
          rounds.add(uses.merge(owner.tags().getOrDefault("zone", ""), 1, Integer::sum));
        }
        assertEquals(rounds.stream().sorted().toList(), rounds, "seed " + seed);
      }
    }
  }

  @Test
  void theZoneTagIsConfigurable() {
    List<Member> members =
        List.of(
            member("a", Map.of("rack", "1")),
            member("b", Map.of("rack", "1")),
            member("c", Map.of("rack", "2")));
    KeyAssignment assignment = KeyAssignment.of(members, new OwnershipOptions().setZoneTag("rack"));
    for (int key = 0; key < KEYS; key++) {
      assertTrue(owners(assignment, key, 2).contains("c"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "heavy", "-1", "NaN", "Infinity", "1e3", "0x10", "2d", "1,5", " 2", "1000000"})
  void anInvalidWeightCountsAsOneAndIsReported(String weight) {
    KeyAssignment assignment = assign(List.of(weighing("a", weight), weighing("b", "2")));
    assertEquals(Map.of("a", weight), assignment.invalidWeights());
    assertTrue(assignment.equivalentTo(assign(List.of(member("a"), weighing("b", "2")))));
  }

  @Test
  void noKeyHasAnOwnerWithoutAPositiveWeight() {
    for (List<Member> members : List.of(List.<Member>of(), List.of(weighing("a", "0.0")))) {
      assertEquals(Optional.empty(), assign(members).owner("key"));
      assertEquals(List.of(), assign(members).owners("key", 3));
    }
  }

  @Test
  void rejectsInvalidArguments() {
    KeyAssignment assignment = assign(List.of(member("a")));
    assertEquals(
        "count must be at least 1, was 0",
        assertThrows(IllegalArgumentException.class, () -> assignment.owners("key", 0))
            .getMessage());
    assertEquals(
        "members must have unique names, but a is listed twice",
        assertThrows(
                IllegalArgumentException.class, () -> assign(List.of(member("a"), member("a"))))
            .getMessage());
    assertThrows(IllegalArgumentException.class, () -> new OwnershipOptions().setWeightTag(" "));
  }

  /** Returns 2 to 31 members. About half of the clusters have weights. */
  private static List<Member> randomMembers(Random random) {
    int weights = random.nextBoolean() ? 1 : 5;
    int zones = 1 + random.nextInt(4);
    List<Member> members = new ArrayList<>();
    for (int i = 2 + random.nextInt(30); i > 0; i--) {
      Map<String, String> tags = new HashMap<>();
      tags.put("weight", String.valueOf(1 + random.nextInt(weights)));
      int zone = random.nextInt(zones);
      if (zone > 0) {
        tags.put("zone", "zone-" + zone);
      }
      members.add(member(random.nextInt(1_000) + "-" + i, tags));
    }
    return members;
  }

  private static Map<String, Integer> load(KeyAssignment assignment, int keys) {
    Map<String, Integer> load = new HashMap<>();
    for (int key = 0; key < keys; key++) {
      load.merge(owner(assignment, key), 1, Integer::sum);
    }
    return load;
  }

  private static KeyAssignment assign(List<Member> members) {
    return KeyAssignment.of(members, WEIGHTED);
  }

  private static String owner(KeyAssignment assignment, int key) {
    return assignment.owner("user:" + key).orElseThrow().name();
  }

  private static List<String> owners(KeyAssignment assignment, int key, int count) {
    return names(assignment.owners("user:" + key, count));
  }

  private static List<String> names(List<Member> members) {
    return members.stream().map(Member::name).toList();
  }

  private static Member weighing(String name, String weight) {
    return member(name, Map.of("weight", weight));
  }

  private static Member member(String name) {
    return member(name, Map.of());
  }

  private static Member member(String name, Map<String, String> tags) {
    return new Member(
        name,
        MemberAddress.parse("10.0.0.1:7946"),
        MemberState.ALIVE,
        1,
        tags,
        0,
        false,
        Dialect.SERF,
        MemberDetails.NONE);
  }
}
