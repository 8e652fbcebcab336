package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Seeds;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberState;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** State that was written during an outage arrives without the periodic comparison. */
class StateAfterOutageTest {
  private Simulation sim;

  static LongStream seeds() {
    return Seeds.stream(10);
  }

  /** Constant writes postpone the periodic comparison. */
  private void startBusyCluster(long seed) {
    sim = SimFixture.converged(seed, ProtocolConfig.lan(), Conditions.LAN, 5, 60_000);
    keepWriting();
    sim.runFor(5_000);
  }

  private void keepWriting() {
    sim.peer("peer-3").state().set("load", Long.toString(sim.now()));
    sim.after(200, this::keepWriting);
  }

  private void await(long millis, BooleanSupplier condition) {
    for (long end = sim.now() + millis; sim.now() < end && !condition.getAsBoolean(); ) {
      sim.runFor(10);
    }
    assertThat(condition.getAsBoolean()).as("within " + millis + " ms").isTrue();
  }

  private boolean allHaveTheWrite() {
    return sim.peers().stream().allMatch(peer -> peer.state().get("peer-1", "key") != null);
  }

  private boolean allOthersSee(MemberState state) {
    return sim.peers().stream()
        .allMatch(peer -> peer.name().equals("peer-0") || peer.stateOf("peer-0") == state);
  }

  /** The announcement is a rumour, which misses a member in about one run of 500. */
  @Test
  void aWriteSpreadsAfterAllMembersWereCutOff() {
    long[] missed = seeds().filter(seed -> !spreadsAfterAnOutage(seed)).toArray();

    assertThat(missed).hasSizeLessThanOrEqualTo(1 + (int) seeds().count() / 50);
  }

  private boolean spreadsAfterAnOutage(long seed) {
    startBusyCluster(seed);
    sim.change(Conditions.CUT);
    sim.runFor(1_000);
    sim.peer("peer-1").state().set("key", "value");
    sim.runFor(12_000);
    sim.change(Conditions.LAN);
    sim.runFor(2_000);
    return allHaveTheWrite();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMemberThatNeverLearnedOfItsFailureGetsTheWritesThatItMissed(long seed) {
    startBusyCluster(seed);
    long incarnation = sim.peer("peer-0").member("peer-0").incarnation();
    sim.edge("peer-0", false, Conditions.CUT);
    await(10_000, () -> sim.peer("peer-0").member("peer-0").incarnation() > incarnation);
    sim.edge("peer-0", true, Conditions.CUT);
    await(30_000, () -> allOthersSee(MemberState.DEAD));
    sim.peer("peer-1").state().set("key", "value");
    sim.runFor(2_000);
    sim.heal();
    await(30_000, () -> allOthersSee(MemberState.ALIVE));

    await(500, this::allHaveTheWrite);
  }
}
