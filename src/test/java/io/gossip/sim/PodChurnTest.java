package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.HeldNames;
import io.gossip.LongSimulation;
import io.gossip.client.internal.ServicePorts;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.state.StateConfig;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Members whose names never return. The churn lasts three days, and a month with -Dlong. */
@LongSimulation
class PodChurnTest {
  private static final long DAY = 24 * 3_600_000L;
  private static final int DAYS = System.getProperty("long") == null ? 3 : 30;
  private static final int PODS_PER_DAY = 96;
  private static final Pattern POD = Pattern.compile("pod-(\\d+)");

  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);

  private static Predicate<String> podBefore(long number) {
    return text -> {
      Matcher pod = POD.matcher(text);
      return pod.find() && Long.parseLong(pod.group(1)) < number;
    };
  }

  @Test
  void noTableKeepsANameBeyondTheRetentionPeriods() {
    sim.withoutHistory();
    sim.startGroup(2);
    SimPeer stable = sim.peer("peer-0");
    ServicePorts ports = new ServicePorts("service.");
    stable.state().onChange(ports::state);
    int pods = DAYS * PODS_PER_DAY;
    for (int number = 0; number < pods; number++) {
      long start = sim.now();
      runPod("pod-" + number, number % 3, stable);
      sim.runFor(start + DAY / PODS_PER_DAY - sim.now());
    }
    ProtocolConfig.Memory memory = ProtocolConfig.lan().memory();
    long kept =
        Math.max(
            memory.reapMillis() + memory.tombstoneMillis(), StateConfig.DEFAULT.keepAbsentMillis());
    long expired = pods - kept * PODS_PER_DAY / DAY - 2;
    assertTrue(expired >= PODS_PER_DAY / 2, "too few pods have expired: " + expired);
    for (Object holder : List.of(stable.peer(), sim.peer("peer-1").peer(), ports)) {
      assertFalse(HeldNames.in(holder, podBefore(pods)).isEmpty(), "recent pods are found");
      assertEquals(Map.of(), HeldNames.in(holder, podBefore(expired)));
    }
  }

  /** A pod announces a service, and then leaves, is killed or loses its host. */
  private void runPod(String name, int ending, SimPeer seed) {
    SimPeer pod = sim.start(name, seed.address().toString());
    sim.runFor(3_000);
    pod.state().set("service.api", "8080");
    seed.state().setAll(Map.of("latest", name), 5_000, missing -> {});
    sim.runFor(20_000);
    if (ending == 0) {
      sim.leave(name);
      sim.runFor(3_000);
    } else if (ending == 1) {
      sim.edge(name, true, Conditions.CUT);
      sim.edge(name, false, Conditions.CUT);
    }
    sim.crash(name);
  }

  /** One peer misses the return of a member that had left, and another forgets its intents. */
  @Test
  void aStoredLeaveDoesNotOutliveALaterReturnAndFailure() {
    sim.startGroup(5);
    sim.runFor(10_000);
    for (String name : List.of("peer-4", "peer-3")) {
      sim.leave(name);
      sim.runFor(3_000);
      sim.crash(name);
    }
    sim.restart("peer-4", false);
    sim.runFor(5_000);
    sim.crash("peer-4");
    sim.runFor(60_000);
    sim.crash("peer-2");
    sim.restart("peer-2", true);
    sim.runFor(5_000);
    sim.restart("peer-3", true);
    sim.runFor(1_800_000);
    for (String name : List.of("peer-0", "peer-1", "peer-2")) {
      assertEquals(MemberState.DEAD, sim.peer(name).stateOf("peer-4"), name);
    }
    assertEquals(null, sim.peer("peer-3").stateOf("peer-4"));
  }

  @Test
  void aStoredLeaveThatIsStillTrueStays() {
    sim.startGroup(4);
    sim.runFor(10_000);
    sim.leave("peer-3");
    sim.runFor(3_000);
    sim.crash("peer-3");
    sim.crash("peer-2");
    sim.runFor(60_000);
    sim.restart("peer-2", true);
    sim.runFor(1_800_000);
    assertEquals(MemberState.LEFT, sim.peer("peer-2").stateOf("peer-3"));
  }
}
