package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Registers and sets outlive their writers, in the cases that {@link ValueCalls} does not reach.
 */
class ValueLifetimeTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final String RIGHT = "false [ada]";

  private Simulation sim;
  private final List<String> wrongReadings = new ArrayList<>();

  static LongStream seeds() {
    return Seeds.stream(10);
  }

  private void start(long seed, int members) {
    sim = SimFixture.converged(seed, ProtocolConfig.lan(), Conditions.LAN, members, MINUTE);
    sim.withoutHistory();
    sim.runFor(5_000);
  }

  private SimValues on(String member) {
    return new SimValues(sim.peer(member));
  }

  private String read(String member) {
    return on(member).get("flag") + " " + on(member).elements("admins");
  }

  private List<SimPeer> running() {
    return sim.peers().stream().filter(SimPeer::running).toList();
  }

  /** The second member reverts what the first has written, and no copy exists yet. */
  private void writeAndRevert() {
    on("peer-0").set("flag", "true");
    on("peer-0").add("admins", "ada");
    on("peer-0").add("admins", "eve");
    sim.runFor(10_000);
    on("peer-1").set("flag", "false");
    on("peer-1").remove("admins", "eve");
    sim.runFor(500);
  }

  /** Checks the values now, and after each change. */
  private void watch(SimPeer peer) {
    assertThat(read(peer.name())).as(peer.name()).isEqualTo(RIGHT);
    peer.state()
        .onChange(
            entry -> {
              if (!read(peer.name()).equals(RIGHT)) {
                wrongReadings.add(peer.name() + ": " + read(peer.name()));
              }
            });
  }

  private void watchOnceJoined(SimPeer peer) {
    peer.state().onChange(entry -> {});
    do {
      sim.runFor(1);
    } while (!peer.peer().seeking().isEmpty());
    watch(peer);
  }

  private void stop(String member) {
    sim.leave(member);
    sim.runFor(3_000);
    sim.crash(member);
  }

  private SimPeer join(String name) {
    return sim.start(name, running().getFirst().address().toString());
  }

  private List<String> problems(String member) {
    return sim.peer(member).peer().currentProblems(sim.now()).stream().map(Problem::code).toList();
  }

  private List<String> owners(String key) {
    return running().getFirst().state().shown().keySet().stream()
        .filter(name -> name.endsWith("/" + key))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aWriterThatRestartsAtOnceChangesNothing(long seed) {
    start(seed, 4);
    writeAndRevert();
    running().forEach(this::watch);
    sim.crash("peer-1");
    sim.peer("peer-1").state().onChange(entry -> {});
    sim.restart("peer-1", false);
    if (seed % 2 == 0) {
      sim.peer("peer-1").state().set("early", "1"); // replaces its former state on all members
    }
    watchOnceJoined(sim.peer("peer-1"));
    sim.runFor(MINUTE);
    assertThat(wrongReadings).isEmpty();
    assertThat(owners("register:flag")).hasSize(2);
    assertThat(owners("set:admins")).hasSize(2);
    assertThat(on("peer-2").register("flag").winner().orElseThrow().time().peer())
        .isEqualTo("peer-1");
  }

  @Test
  void anAddBeforeTheJoinKeepsTheElementsOfTheEarlierRun() {
    start(1, 2);
    on("peer-1").add("admins", "ada");
    sim.runFor(500);
    sim.crash("peer-1");
    sim.restart("peer-1", false);
    on("peer-1").add("admins", "bob");
    sim.runFor(MINUTE);
    assertThat(on("peer-0").elements("admins")).containsExactly("ada", "bob");
  }

  @Test
  @LongSimulation
  void deploymentsNeitherChangeAValueNorAddToTheState() {
    start(2, 3);
    writeAndRevert();
    sim.peer("peer-1").state().set("ordinary", "1");
    running().forEach(this::watch);
    // The size varies with the number of copies that the last day has left.
    int[] bytes = new int[24];
    int pod = 100;
    for (int deployment = 0; deployment < bytes.length; deployment++) {
      for (SimPeer old : running()) {
        watchOnceJoined(join("pod-" + pod++));
        SimValues fresh = on("pod-" + (pod - 1));
        fresh.set("version", "" + pod);
        fresh.add("pods", "pod-" + pod);
        fresh.remove("pods", "pod-" + (pod - 3));
        stop(old.name());
      }
      sim.runFor(6 * HOUR);
      bytes[deployment] = running().getFirst().state().shown().toString().length();
    }
    assertThat(wrongReadings).isEmpty();
    assertThat(owners("ordinary")).isEmpty();
    assertThat(IntStream.of(bytes).skip(14).sum())
        .isLessThan(IntStream.of(bytes).skip(4).limit(10).sum() * 11 / 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNewMemberGetsTheValuesThatOnlyAStoreHas(long seed) {
    start(seed, 3);
    writeAndRevert();
    running().forEach(peer -> sim.crash(peer.name()));
    sim.restart("peer-0", true);
    watch(sim.peer("peer-0"));
    watchOnceJoined(join("new"));
    sim.runFor(MINUTE);
    assertThat(wrongReadings).isEmpty();
  }

  @Test
  @LongSimulation
  void deletionsHoldAgainstAnOldStore() {
    start(3, 3);
    on("peer-2").set("flag", "true");
    on("peer-2").add("admins", "eve");
    sim.runFor(10_000);
    stop("peer-2");
    sim.peer("peer-1").state().delete("register:flag");
    sim.peer("peer-1").state().delete("set:admins");
    sim.runFor(1_000);
    sim.crash("peer-1");
    sim.runFor(50 * HOUR);
    sim.restart("peer-1", false);
    sim.runFor(MINUTE);
    sim.restart("peer-2", true);
    sim.runFor(MINUTE);
    running().forEach(peer -> assertThat(read(peer.name())).isEqualTo("null []"));
  }

  @Test
  @LongSimulation
  void deletedValuesDoNotFillTheQuota() {
    start(4, 3);
    for (int i = 0; i < 1_500; i++) {
      on("peer-" + i % 3).set("job-" + i, "1");
      sim.runFor(500);
      on("peer-0").set("job-" + i, "null");
    }
    sim.runFor(MINUTE);
    assertThat(sim.peer("peer-1").state().shown()).hasSize(2 * 128);
    assertThat(on("peer-1").get("job-1499")).isEqualTo("null");
    assertThat(on("peer-1").get("job-0")).isEqualTo("unset");
  }

  @Test
  void aWriteThatLostStaysListed() {
    start(5, 2);
    on("peer-0").set("color", "1");
    on("peer-1").set("color", "2");
    sim.runFor(MINUTE);
    assertThat(on("peer-0").register("color").losers()).hasSize(1);
  }

  @Test
  void otherKeysWithTheSamePrefixesEndWithTheirOwner() {
    start(6, 2);
    SimState writer = sim.peer("peer-1").state();
    writer.set("set:ordinary", "[1]");
    writer.set("register:brief", "{\"millis\":1,\"counter\":0,\"value\":1,\"seen\":{}}", HOUR, "");
    sim.runFor(MINUTE);
    sim.crash("peer-1");
    sim.restart("peer-1", false);
    sim.runFor(MINUTE);
    assertThat(sim.peer("peer-0").state().shown()).isEqualTo(Map.of());
  }

  @Test
  @LongSimulation
  void aMemberWithoutRoomReportsItAndKeepsTheValueOnceItHasRoom() {
    start(7, 2);
    String large = '"' + "x".repeat(40_000) + '"';
    on("peer-0").set("first", large);
    on("peer-1").set("second", large);
    sim.runFor(MINUTE);
    assertThat(problems("peer-0")).isEmpty();
    stop("peer-1");
    sim.runFor(25 * HOUR);
    assertThat(problems("peer-0")).contains(PeerProblems.VALUES_AT_RISK);
    sim.peer("peer-0").state().delete("register:first");
    sim.runFor(10_000);
    assertThat(problems("peer-0")).isEmpty();
    assertThat(on("peer-0").get("second")).isEqualTo(large);
  }

  @Test
  void aFullStateIsReportedUntilKeysAreDeleted() {
    start(8, 2);
    sim.peer("peer-0").state().set("large", '"' + "x".repeat(65_000) + '"');
    assertThat(problems("peer-0")).containsExactly(PeerProblems.STATE_QUOTA);
    sim.peer("peer-0").state().delete("large");
    assertThat(problems("peer-0")).isEmpty();
  }

  @Test
  @LongSimulation
  void aLargeClusterKeepsTwoCopies() {
    start(9, 60);
    on("peer-7").set("flag", "false");
    on("peer-7").add("admins", "ada");
    sim.runFor(MINUTE);
    int changes = sim.peer("peer-0").state().changes();
    sim.crash("peer-7");
    sim.restart("peer-7", false);
    sim.runFor(2 * MINUTE);
    assertThat(sim.peer("peer-0").state().changes() - changes).isLessThan(12);
    assertThat(Set.copyOf(running().stream().map(peer -> read(peer.name())).toList()))
        .containsExactly(RIGHT);
    assertThat(owners("register:flag")).hasSize(2);
  }
}
