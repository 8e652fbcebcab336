package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.StateVersion;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Peers of different releases compare this hash. If it changed, they would repair in every round.
 */
class StateHashTest {
  @Test
  void theHashIsTheSumOfTheMixedNamesAndVersions() {
    Group group = new Group();
    States first = group.start("node-1");
    group.start("node-2");
    StateVersion one = group.set("node-1", "k", "1").to();
    StateVersion two = group.set("node-2", "k", "2").to();
    group.repairAll();
    long expected = hash("node-1", one) + hash("node-2", two);

    assertEquals(expected, first.hash(group.now));
    first.absent(group.now, "node-2");
    assertEquals(expected, first.hash(group.now));
  }

  private static long hash(String owner, StateVersion version) {
    long name = owner.chars().asLongStream().reduce(0, (sum, each) -> splitMix64(sum + each));
    return splitMix64(splitMix64(name ^ version.generation()) + version.counter());
  }

  private static long splitMix64(long value) {
    return new SplittableRandom(value).nextLong();
  }
}
