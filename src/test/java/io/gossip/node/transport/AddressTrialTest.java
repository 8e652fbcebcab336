package io.gossip.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.MemberAddress;
import io.gossip.node.transport.AddressTrial.State;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The results of a trial on models of networks. Each response takes one tick. */
class AddressTrialTest implements AddressTrial.Network {
  private static final MemberAddress ADVERTISED = MemberAddress.parse("10.0.2.15:7946");
  private static final MemberAddress SOURCE = MemberAddress.parse("10.8.0.2:7946");
  private static final MemberAddress SEED = MemberAddress.parse("10.8.0.3:7946");
  private static final MemberAddress MEMBER = MemberAddress.parse("10.0.2.16:7946");

  private final Queue<Runnable> responses = new ArrayDeque<>();
  private AddressTrial trial = new AddressTrial(ADVERTISED, this);
  private BiPredicate<MemberAddress, MemberAddress> udp =
      (member, target) -> member.equals(SEED) && target.equals(SOURCE);
  private Predicate<MemberAddress> tcp = member -> false;
  private List<MemberAddress> cluster = List.of(SEED, MEMBER);
  private int ticks;

  @Override
  public void requestPing(MemberAddress member, MemberAddress target) {
    if (udp.test(member, target)) {
      responses.add(() -> trial.pinged(member, target));
    }
  }

  @Override
  public void list(MemberAddress member, Consumer<List<MemberAddress>> listed) {
    if (!cluster.isEmpty()) {
      responses.add(() -> listed.accept(cluster));
    }
  }

  @Override
  public void requestConnection(MemberAddress member, Consumer<Boolean> reached) {
    responses.add(() -> reached.accept(tcp.test(member)));
  }

  private State runWhile(State... states) {
    for (; List.of(states).contains(trial.state()); ticks++) {
      assertThat(ticks).isLessThan(1_000_000);
      for (int due = responses.size(); due > 0; due--) {
        responses.remove().run();
      }
      trial.tick();
    }
    return trial.state();
  }

  private State result() {
    trial.add(SEED, SOURCE);
    return runWhile(State.HOLDING, State.WAITING);
  }

  @Test
  void theJoinWaitsUntilAnAddressThatNoMemberReachesHasBeenReplaced() {
    trial.add(SEED, SOURCE);
    assertThat(runWhile(State.HOLDING)).isEqualTo(State.UNREACHED);
    assertThat(trial.alternative()).contains(SOURCE);
    assertThat(ticks * AddressTrial.TICK_MILLIS).isLessThan(1_500);
  }

  @Test
  void aWorkingAddressIsConfirmedInOneRoundTrip() {
    udp = (member, target) -> true;
    assertThat(result()).isEqualTo(State.REACHED);
    assertThat(ticks).isEqualTo(1);
  }

  @Test
  void anAddressStaysIfOnlyTheSeedMissesIt() {
    udp = udp.or((member, target) -> member.equals(MEMBER));
    assertThat(result()).isEqualTo(State.REACHED);
  }

  @Test
  void anAddressStaysIfItsNetworkCarriesOnlyTcp() {
    tcp = MEMBER::equals;
    assertThat(result()).isEqualTo(State.REACHED);
  }

  @Test
  void aMemberThatAdvertisesTheSameAddressIsNoWitness() {
    cluster = List.of(SEED, ADVERTISED);
    udp = udp.or((member, target) -> member.equals(ADVERTISED));
    tcp = ADVERTISED::equals;
    assertThat(result()).isEqualTo(State.UNREACHED);
  }

  @Test
  void aSilentSeedHoldsTheJoinBrieflyAndDecidesNothing() {
    udp = (member, target) -> false;
    trial.add(SEED, SOURCE);
    assertThat(runWhile(State.HOLDING)).isEqualTo(State.WAITING);
    assertThat(ticks * AddressTrial.TICK_MILLIS).isEqualTo(500);
    assertThat(runWhile(State.WAITING)).isEqualTo(State.UNDECIDED);
  }

  @Test
  void aRunningSeedAfterManyStaleOnesHoldsTheJoinAgain() {
    for (int i = 0; i < 20; i++) {
      trial.add(MemberAddress.parse("10.8.1." + i + ":7946"), SOURCE);
    }
    assertThat(runWhile(State.HOLDING)).isEqualTo(State.WAITING);
    trial.add(SEED, SOURCE);
    assertThat(runWhile(State.HOLDING)).isEqualTo(State.UNREACHED);
  }

  @Test
  void aSeedThatDoesNotListItsMembersDecidesNothing() {
    cluster = List.of();
    assertThat(result()).isEqualTo(State.UNDECIDED);
  }

  @Test
  void lossOnBothNetworksMovesNoPeer() {
    Random random = new Random(1);
    udp = (member, target) -> random.nextInt(2) == 0;
    for (int i = 0; i < 1_000; i++) {
      responses.clear();
      trial = new AddressTrial(ADVERTISED, this);
      assertThat(result()).isNotEqualTo(State.UNREACHED);
    }
  }
}
