package io.gossip.core.protocol.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RotationTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final long INTERVAL = 1_000;
  private static final List<String> NAMES = List.of("e", "a", "g", "c", "b", "f", "d");

  private static Fixture peer(String name, ProtocolConfig config) {
    Fixture peer = new Fixture(name, Fixture.OWN, config);
    for (String other : NAMES) {
      if (!other.equals(name)) {
        peer.ours(other, NAMES.indexOf(other));
      }
    }
    return peer;
  }

  private static Rotation rotation(String name) {
    return new Rotation(peer(name, ProtocolConfig.lan()).core);
  }

  private static String target(Rotation rotation, long now) {
    return Objects.requireNonNull(rotation.next(now)).name();
  }

  @Test
  void everyMemberIsProbedInEveryPeriod() {
    List<Rotation> peers = NAMES.stream().map(RotationTest::rotation).toList();
    for (int period = 0; period < 20; period++) {
      List<String> targets = new ArrayList<>();
      for (int i = 0; i < peers.size(); i++) {
        targets.add(target(peers.get(i), NOW + period * INTERVAL + i * 150L));
        assertThat(targets.get(i)).isNotEqualTo(NAMES.get(i));
      }
      assertThat(targets).containsExactlyInAnyOrderElementsOf(NAMES);
    }
  }

  @Test
  void aFailedMemberTakesNoTurnWhetherOrNotItIsStillKnown() {
    Fixture remembering = peer("a", ProtocolConfig.lan());
    Fixture forgetting = peer("a", ProtocolConfig.lan());
    for (Fixture peer : List.of(remembering, forgetting)) {
      peer.core.members().become(peer.core.members().get("c"), MemberState.DEAD, NOW);
    }
    forgetting.core.members().dropIf(entry -> !entry.present());
    Rotation first = new Rotation(remembering.core);
    Rotation second = new Rotation(forgetting.core);
    for (long now = NOW; now < NOW + 20 * INTERVAL; now += INTERVAL) {
      assertThat(target(first, now)).isEqualTo(target(second, now)).isNotEqualTo("c");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 6, 29, 9_999})
  void aRoundUsesEachDistanceOnce(int others) {
    long start = 123_456L * others;
    int[] distances =
        LongStream.range(start, start + others)
            .mapToInt(period -> Rotation.distance(period, others))
            .sorted()
            .toArray();
    assertThat(distances).isEqualTo(IntStream.rangeClosed(1, others).toArray());
  }

  @Test
  void theDistancesAreThoseOfOtherVersions() {
    assertThat(LongStream.range(0, 8).mapToObj(i -> Rotation.distance(NOW / INTERVAL + i, 29)))
        .containsExactly(29, 23, 8, 15, 18, 24, 13, 9);
  }

  @ParameterizedTest
  @ValueSource(longs = {2 * INTERVAL, 3_600 * INTERVAL})
  void aStallOrAClockStepInterruptsTheRotationForOneProbe(long gap) {
    Rotation interrupted = rotation("a");
    assertThat(interrupted.next(NOW)).isNotNull();
    assertThat(interrupted.next(NOW + gap)).isNull();
    long next = NOW + gap + INTERVAL;
    assertThat(target(interrupted, next)).isEqualTo(target(rotation("a"), next));
  }

  @Test
  void theShuffledOrderDoesNotRepeatThePreviousTarget() {
    Fixture peer = peer("a", ProtocolConfig.lan());
    Rotation rotation = new Rotation(peer.core);
    Entry b = peer.core.members().get("b");
    Entry c = peer.core.members().get("c");
    Entry last = peer.core.members().get("g");

    assertThat(rotation.avoiding(b, c)).isSameAs(c);
    assertThat(rotation.avoiding(b, b)).isSameAs(c);
    assertThat(rotation.avoiding(last, last)).as("skips the peer itself").isSameAs(b);
  }

  @Test
  void aLonePeerHasNoTarget() {
    Entry target = new Rotation(new Fixture(ProtocolConfig.lan()).core).next(NOW);
    assertThat(target).isNull();
  }

  @Test
  void memberlistDoesNotRotate() {
    assertThat(new Rotation(peer("a", ProtocolConfig.lan().memberlistRules()).core).next(NOW))
        .isNull();
  }
}
