package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Setting;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Past outages do not delay the detection of a hang, but lossy links still get more time. */
@LongSimulation
class RepeatedOutagesTest {
  private static final long SECOND = 1_000;
  private static final int SEEDS = Integer.getInteger("seeds", 5);
  private static final String MEMBER = "peer-1";

  enum Outage {
    HANG(sim -> hang(sim)),
    CRASH(
        sim -> {
          sim.crash(MEMBER);
          sim.runFor(10 * SECOND);
          sim.restart(MEMBER, true);
        }),
    PARTITION(sim -> cut(sim, () -> sim.partition(List.of(MEMBER, "peer-2", "peer-3")))),
    ISOLATION(sim -> cut(sim, () -> sim.partition(List.of(MEMBER)))),
    NO_INBOUND_TRAFFIC(sim -> cut(sim, () -> sim.edge(MEMBER, true, Conditions.CUT))),
    NO_OUTBOUND_TRAFFIC(sim -> cut(sim, () -> sim.edge(MEMBER, false, Conditions.CUT))),
    ANOTHER_HAS_NO_INBOUND_TRAFFIC(sim -> cut(sim, () -> sim.edge("peer-2", true, Conditions.CUT))),
    ANOTHER_HAS_NO_OUTBOUND_TRAFFIC(
        sim -> cut(sim, () -> sim.edge("peer-2", false, Conditions.CUT)));

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
    private final Consumer<Simulation> action;

    Outage(Consumer<Simulation> action) {
      this.action = action;
    }
  }

  private static void cut(Simulation sim, Runnable begin) {
    begin.run();
    sim.runFor(40 * SECOND);
    sim.heal();
  }

  /** Stops the member until all others have declared it failed, and returns how long that took. */
  private static long hang(Simulation sim) {
    long start = sim.now();
    while (sim.now() - start < 120 * SECOND
        && sim.peers().stream()
            .anyMatch(
                peer -> !peer.name().equals(MEMBER) && peer.stateOf(MEMBER) != MemberState.DEAD)) {
      sim.pause(MEMBER, 101);
      sim.runFor(100);
    }
    return sim.now() - start;
  }

  private static Simulation after(long seed, ProtocolConfig config, Outage outage, int outages) {
    Simulation sim = new Trial(seed, 7, config).sim;
    for (int i = 0; i < outages; i++) {
      outage.action.accept(sim);
      assertTrue(sim.runUntilAgreed(300 * SECOND) >= 0, "seed " + seed);
      sim.runFor(10 * SECOND);
    }
    return sim;
  }

  /** The longest suspicion timeout that any peer grants the member when it hangs. */
  private static long timeout(Simulation sim) {
    long start = sim.now();
    hang(sim);
    return sim.peers().stream()
        .flatMap(peer -> peer.events().stream())
        .filter(event -> event.at() >= start && event.type() == MemberEventType.SUSPECT)
        .mapToLong(event -> event.evidence().accusation().orElseThrow().limitMillis())
        .max()
        .orElseThrow();
  }

  @ParameterizedTest
  @EnumSource(Outage.class)
  void fourOutagesDoNotLengthenTheNextSuspicion(Outage outage) {
    long first = timeout(after(1, ProtocolConfig.lan(), outage, 0));
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertEquals(first, timeout(after(seed, ProtocolConfig.lan(), outage, 4)), "seed " + seed);
    }
  }

  @Test
  void theFifthHangIsDetectedAsFastAsBySerf() {
    long serf = 0;
    long ours = 0;
    for (long seed = 1; seed <= 4L * SEEDS; seed++) {
      serf += hang(after(seed, ProtocolConfig.lan().memberlistRules(), Outage.HANG, 4));
      ours += hang(after(seed, ProtocolConfig.lan(), Outage.HANG, 4));
    }
    String means = "fifth hang: %d ms, Serf %d ms".formatted(ours / 4 / SEEDS, serf / 4 / SEEDS);
    System.out.println(means);
    // Twice the standard error of the difference: one detection deviates by about 0.8 s.
    assertTrue(ours <= serf + 2 * 800 * Math.sqrt(2 * 4.0 * SEEDS), means);
  }

  private static long failures(ProtocolConfig config) {
    long failures = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = new Trial(seed, 7, config).sim;
      sim.edge(MEMBER, true, Conditions.LAN.withLoss(0.8));
      sim.runFor(600 * SECOND);
      failures +=
          sim.peer("peer-0").events().stream()
              .filter(event -> event.type() == MemberEventType.FAILED)
              .count();
    }
    return failures;
  }

  @Test
  void flappingOnALossyLinkIsDamped() {
    ProtocolConfig lan = ProtocolConfig.lan();
    ProtocolConfig off = Setting.change(lan, Map.of(Setting.FLAP_HALF_LIFE, 0L));
    long undamped = failures(off);
    long damped = failures(lan);
    assertTrue(damped * 3 < undamped, damped + " failures, without damping " + undamped);
  }
}
