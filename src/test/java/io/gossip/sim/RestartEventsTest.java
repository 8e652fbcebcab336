package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every listener learns of each restart once, and takes nothing else for a restart. */
@LongSimulation
class RestartEventsTest {
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");

  private Simulation sim;
  private Set<String> agents;
  private long since;
  private String scenario;

  /** Starts a cluster whose only seed is a, which has no seeds itself. */
  private void form(int seed, boolean signed, String... serfAgents) {
    sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    scenario = "seed " + seed;
    agents = Set.of(serfAgents);
    sim.signed(name -> signed && !agents.contains(name));
    for (String name : NAMES) {
      SimPeer peer =
          name.equals("a") ? sim.start(name) : sim.start(name, sim.peer("a").address().toString());
      if (agents.contains(name)) {
        Strangers.of(sim).add(peer.address());
      }
    }
    sim.runFor(40_000 + seed * 137L);
    assertTrue(sim.agreed(), scenario);
    since = sim.now();
  }

  /** No connection is reset or refused while the members are down, as with a reboot. */
  private void restartSilently(long millis, boolean store, String... names) {
    sim.partition(List.of(names));
    List.of(names).forEach(sim::crash);
    sim.runFor(millis);
    sim.heal();
    List.of(names).forEach(name -> sim.restart(name, store));
  }

  private List<MemberEvent> events(String observer) {
    return sim.peer(observer).events().stream().filter(event -> event.at() >= since).toList();
  }

  /** Checks the restarts that all other peers have reported since the last check. */
  private void assertReported(String... restarted) {
    sim.runFor(90_000);
    for (String observer : NAMES) {
      if (!agents.contains(observer) && !List.of(restarted).contains(observer)) {
        assertEquals(
            List.of(restarted),
            events(observer).stream()
                .filter(MemberEvent::restarted)
                .map(event -> event.member().name())
                .sorted()
                .toList(),
            scenario + ", at " + observer);
      }
    }
    assertEquals(List.of(), Strangers.of(sim).complaints());
    since = sim.now();
  }

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void theFirstEventOfANewRunReportsTheRestart(boolean store, boolean signed) {
    Map<Integer, MemberEventType> types =
        Map.of(
            1, MemberEventType.UPDATE, 3_500, MemberEventType.ALIVE, 20_000, MemberEventType.ALIVE);
    types.forEach(
        (millis, type) -> {
          form(1, signed);
          restartSilently(millis, store, "e");
          sim.runFor(2_000);
          MemberEvent first =
              events("b").stream()
                  .filter(event -> event.member().name().equals("e"))
                  .filter(event -> event.member().state() == MemberState.ALIVE)
                  .findFirst()
                  .orElseThrow();
          assertEquals(type, first.type(), millis + " ms");
          assertTrue(first.restarted(), first.toString());
          assertReported("e");
        });
  }

  /** Nobody tells these members of their previous runs when they join. */
  @Test
  void aSeedAndAMemberThatRepeatTheirIncarnationsAreBothReported() {
    for (int seed = 0; seed < 10; seed++) {
      form(seed, false);
      restartSilently(1, false, "a", "e");
      assertReported("a", "e");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRestartIsReportedAlthoughSerfAgentsDropTheRun(boolean store) {
    for (int seed = 0; seed < 10; seed++) {
      form(seed, false, "a", "b", "c");
      restartSilently(1, store, "e");
      assertReported("e");
      restartSilently(1, store, "c");
      assertReported();
    }
  }

  @Test
  void aRejoinIsNoRestartButAStartAfterALeaveIs() {
    form(1, false);
    sim.leave("e");
    sim.runFor(5_000);
    sim.rejoin("e");
    assertReported();
    sim.leave("e");
    sim.runFor(5_000);
    sim.crash("e");
    sim.restartElsewhere("e", false);
    assertReported("e");
  }

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void onlyRestartsAreReportedAmongRandomFaults(boolean mixed, boolean signed) {
    for (int seed = 0; seed < 100; seed++) {
      form(seed, signed, mixed ? new String[] {"a", "b"} : new String[0]);
      Random random = new Random(seed * 7919L);
      for (int step = 0; step < 8; step++) {
        String name = NAMES.get(2 + random.nextInt(4));
        int millis = 1 + random.nextInt(random.nextBoolean() ? 1_000 : 15_000);
        int fault = random.nextInt(7);
        scenario += "; fault %d of %s for %d ms".formatted(fault, name, millis);
        switch (fault) {
          case 0, 1 -> restartSilently(millis, fault == 0, name);
          case 2 -> {
            sim.crash(name);
            sim.runFor(millis);
            sim.restartElsewhere(name, true);
          }
          case 3 -> sim.pause(name, millis);
          case 4 -> sim.setTags(name, Map.of("step", Integer.toString(step)));
          case 5 -> sim.move(name, false);
          default -> {
            sim.partition(List.of(name));
            sim.runFor(millis);
            sim.heal();
          }
        }
        assertReported(fault <= 2 ? new String[] {name} : new String[0]);
      }
    }
  }
}
