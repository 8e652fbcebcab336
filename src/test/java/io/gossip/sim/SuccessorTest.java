package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Dialect;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** A peer starts at a new address, without a store, under a name that its cluster still lists. */
@LongSimulation
class SuccessorTest {
  private static final long SECOND = 1_000;
  private static final String SEEDS = "seeds.example:7946";

  /** A cluster whose members are all listed under one seed name. */
  private static final class Cluster {
    final Simulation sim;
    final Dialect dialect;
    final List<SimPeer> members = new ArrayList<>();
    final List<MemberAddress> seeds = new ArrayList<>();

    Cluster(long seed, Dialect dialect, String... names) {
      this.sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
      this.dialect = dialect;
      sim.dialect(dialect);
      Stream.of(names).forEach(name -> members.add(list(sim.start(name, SEEDS))));
      sim.runFor(10 * SECOND);
    }

    SimPeer list(SimPeer peer) {
      seeds.add(peer.address());
      sim.name(SEEDS, List.copyOf(seeds));
      return peer;
    }

    SimPeer startSuccessor(String name) {
      return list(sim.startTwin(name, SEEDS));
    }

    void stop(String name) {
      sim.leave(name);
      sim.runFor(SECOND);
      sim.crash(name);
    }

    /** Checks each second that the successors wait alone, and that no member notices them. */
    void assertWaiting(int seconds, SimPeer... successors) {
      for (int i = 0; i < seconds; i++) {
        sim.runFor(SECOND);
        for (SimPeer successor : successors) {
          assertThat(successor.peer().notReady()).contains("is already used by the member at");
          assertThat(successor.peer().problems(successor.now())).isEmpty();
          assertThat(successor.member("a") == null || successor.name().equals("a")).isTrue();
        }
        for (SimPeer member : members) {
          assertThat(member.peer().problems(member.now())).as(member.name()).isEmpty();
          assertThat(member.peer().notReady()).as(member.name()).isEmpty();
        }
      }
      assertThat(sim.conflicts()).isEmpty();
    }

    void assertJoined(SimPeer successor) {
      assertThat(successor.peer().notReady()).isEmpty();
      assertThat(sim.peer("a").member(successor.name()).address()).isEqualTo(successor.address());
      sim.runFor(70 * SECOND);
      assertThat(successor.hasLostItsName()).isFalse();
      assertThat(sim.conflicts()).isEmpty();
    }
  }

  private static Stream<DynamicTest> inBothDialects(List<String> names, Consumer<Cluster> test) {
    return Stream.of(Dialect.SERF, Dialect.MEMBERLIST)
        .flatMap(
            dialect ->
                Seeds.stream(2)
                    .mapToObj(
                        seed ->
                            DynamicTest.dynamicTest(
                                dialect + ", seed " + seed,
                                () ->
                                    test.accept(
                                        new Cluster(
                                            seed, dialect, names.toArray(String[]::new))))));
  }

  private static Stream<DynamicTest> withThreeMembers(Consumer<Cluster> test) {
    return inBothDialects(List.of("a", "b", "c"), test);
  }

  @TestFactory
  Stream<DynamicTest> aSuccessorWaitsUntilItsPredecessorHasLeft() {
    return withThreeMembers(
        cluster -> {
          SimPeer successor = cluster.startSuccessor("c");
          cluster.assertWaiting(50, successor);
          cluster.stop("c");
          cluster.sim.runFor(3 * SECOND);
          cluster.assertJoined(successor);
        });
  }

  @TestFactory
  Stream<DynamicTest> aCrashedPredecessorIsNoConflict() {
    return withThreeMembers(
        cluster -> {
          cluster.sim.crash("c");
          SimPeer successor = cluster.startSuccessor("c");
          cluster.sim.runFor(10 * SECOND);
          cluster.assertJoined(successor);
        });
  }

  @TestFactory
  Stream<DynamicTest> aVanishedPredecessorIsNoConflict() {
    return withThreeMembers(
        cluster -> {
          cluster.sim.pause("c", 1_000 * SECOND);
          SimPeer successor = cluster.startSuccessor("c");
          cluster.assertWaiting(1, successor);
          cluster.sim.runFor(25 * SECOND);
          cluster.assertJoined(successor);
        });
  }

  @TestFactory
  Stream<DynamicTest> aDuplicateEndsAfterAMinuteAsItsDialectRequires() {
    return withThreeMembers(
        cluster -> {
          SimPeer owner = cluster.sim.peer("c");
          SimPeer duplicate = cluster.startSuccessor("c");
          cluster.assertWaiting(59, duplicate);
          assertThat(duplicate.hasLostItsName()).isFalse();
          cluster.sim.runFor(4 * SECOND);
          boolean serf = cluster.dialect == Dialect.SERF;
          assertThat(duplicate.hasLostItsName()).isEqualTo(serf);
          assertThat(cluster.members.stream().anyMatch(each -> each.conflicts() > 0))
              .isEqualTo(!serf);
          assertThat(owner.hasLostItsName()).isFalse();
          assertThat(cluster.sim.peer("a").member("c").address()).isEqualTo(owner.address());
        });
  }

  /** A later incarnation admits a peer whose old address is silent, but this one has responded. */
  @TestFactory
  Stream<DynamicTest> aShortPauseOfTheOwnerDoesNotAdmitADuplicate() {
    return withThreeMembers(
        cluster -> {
          SimPeer duplicate = cluster.startSuccessor("c");
          cluster.assertWaiting(2, duplicate);
          for (int i = 0; i < 20; i++) {
            Map<String, String> tags = Map.of("version", "v" + i);
            duplicate.input(
                () -> duplicate.peer().setTags(duplicate.now(), tags, duplicate.effects()));
          }
          cluster.sim.pause("c", 2 * SECOND);
          cluster.assertWaiting(10, duplicate);
        });
  }

  @TestFactory
  Stream<DynamicTest> aNewcomerDoesNotJoinAWaitingPeer() {
    return withThreeMembers(
        cluster -> {
          SimPeer successor = cluster.startSuccessor("c");
          cluster.assertWaiting(1, successor);
          SimPeer newcomer = cluster.sim.start("d", successor.address().toString());
          cluster.sim.runFor(3 * SECOND);
          assertThat(newcomer.member("c")).isNull();
          assertThat(newcomer.peer().notReady()).isNotEmpty();
          cluster.list(newcomer);
          cluster.assertWaiting(20, successor);
        });
  }

  @TestFactory
  Stream<DynamicTest> severalSuccessorsDoNotFormAClusterOfTheirOwn() {
    return withThreeMembers(
        cluster -> {
          SimPeer first = cluster.startSuccessor("b");
          cluster.assertWaiting(1, first);
          SimPeer second = cluster.startSuccessor("c");
          cluster.assertWaiting(20, first, second);
          cluster.stop("b");
          cluster.stop("c");
          cluster.sim.runFor(3 * SECOND);
          cluster.assertJoined(first);
          cluster.assertJoined(second);
        });
  }

  @TestFactory
  Stream<DynamicTest> aSuccessorThatIsTheOnlySeedWaitsOnceAMemberHasJoinedIt() {
    return withThreeMembers(
        cluster -> {
          cluster.seeds.clear();
          SimPeer successor = cluster.startSuccessor("c");
          for (int i = 0; i < 50 && !successor.peer().notReady().contains("already used"); i++) {
            cluster.sim.runFor(SECOND);
          }
          cluster.assertWaiting(10, successor);
          cluster.stop("c");
          cluster.sim.runFor(3 * SECOND);
          cluster.assertJoined(successor);
        });
  }

  @TestFactory
  Stream<DynamicTest> theSuccessorOfTheOnlyMemberGoesOnWhenThatHasStopped() {
    return inBothDialects(
        List.of("c"),
        cluster -> {
          SimPeer successor = cluster.startSuccessor("c");
          cluster.assertWaiting(50, successor);
          cluster.sim.crash("c");
          cluster.sim.runFor(8 * SECOND);
          assertThat(successor.peer().notReady()).isEmpty();
          cluster.sim.runFor(70 * SECOND);
          assertThat(successor.hasLostItsName()).isFalse();
        });
  }
}
