package io.gossip.shareddata.raft.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.shareddata.raft.model.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's name starts with its zone, or "-" for none, followed by the number of its host. */
class PlacementTest {
  private final Placement placement = new Placement(PlacementTest::place);

  private static Place place(String node) {
    return new Place(node.substring(0, 1).replace("-", ""), node.substring(0, 2));
  }

  private static List<String> nodes(String names) {
    return names == null ? List.of() : List.of(names.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "a1 a2 b1 b2 c1, 3, a1 b1 c1",
    "a1 a2 a3 b1 b2 c1, 5, a1 b1 c1 a2 b2",
    "a1 a1x a2 b1, 3, a1 b1 a2",
    "-1 -1x -2 -3, 3, -1 -2 -3",
    "-1 -2 a1 b1, 3, a1 b1 -1"
  })
  void choosesZonesBeforeHosts(String candidates, int count, String expected) {
    assertEquals(nodes(expected), placement.choose(nodes(candidates), count));
  }

  /** The first voter leads. */
  @ParameterizedTest
  @CsvSource({
    "a1 a2 b1, b2 c1, c1",
    "a1 a2 a3, b1, b1",
    "a1 a1x b1, a2, a2",
    "-1 -1x -2, -3, -3",
    "-1 -2 -3, a1, a1",
    "a1 b1 -1, c1, c1",
    "a1 a1x b1 b2 c1, a2 c2, c2",
    // Equally good placements.
    "a1 b1 c1, a2 d1,",
    "a1 a2 b1, b2,",
    // The candidate may be in zone a too.
    "a1 a2 b1, -1,",
    // Zone a would hold three of six voters during the move.
    "a1 a1x b1 b2 c1, a2,",
    "-1 a1 b1, c1,"
  })
  void movesASeatOnlyForAGain(String voters, String candidates, String expected) {
    assertEquals(
        Optional.ofNullable(expected),
        placement.improvement(nodes(candidates), nodes(voters), nodes(voters).get(0)));
  }

  @ParameterizedTest
  @CsvSource({
    "a1 b1 c1,",
    "a1 b1 b2, b1 b2",
    "a1, a1",
    "a1 a2 b1 c1, a1 a2",
    "a1 a2 b1 b2 c1,",
    "a1 -1 -2, -1 -2"
  })
  void findsTheZoneThatHoldsTheQuorum(String voters, String expected) {
    assertEquals(nodes(expected), placement.criticalZone(nodes(voters)));
  }

  @Test
  void randomMovesEndAndNeverExposeAnotherZoneOrHost() {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      List<String> all =
          IntStream.range(0, 6 + random.nextInt(5))
              .mapToObj(i -> "" + "abc-".charAt(random.nextInt(4)) + random.nextInt(2) + "." + i)
              .toList();
      List<String> voters = new ArrayList<>(all.subList(0, random.nextBoolean() ? 3 : 5));
      for (int moves = 0; ; moves++) {
        assertTrue(moves < 10, "seed " + seed + " keeps moving");
        List<String> rest = all.stream().filter(node -> !voters.contains(node)).toList();
        Optional<String> better = placement.improvement(rest, voters, voters.get(0));
        if (better.isEmpty()) {
          break;
        }
        List<String> before = List.copyOf(voters);
        voters.add(better.get());
        assertNoWorse(before, voters, Place::zone);
        assertNoWorse(before, voters, Place::host);
        voters.remove(Collections.max(voters.subList(1, voters.size()), placement.ranking(voters)));
      }
    }
  }

  private static void assertNoWorse(
      List<String> before, List<String> after, Function<Place, String> domain) {
    for (String node : after) {
      assertTrue(
          !survives(before, node, domain) || survives(after, node, domain),
          before + " to " + after);
    }
  }

  private static boolean survives(
      List<String> voters, String lost, Function<Place, String> domain) {
    String value = domain.apply(place(lost));
    return 2 * voters.stream().filter(node -> !domain.apply(place(node)).equals(value)).count()
        > voters.size();
  }
}
