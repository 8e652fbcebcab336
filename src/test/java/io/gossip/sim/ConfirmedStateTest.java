package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A writer learns when all other members have its change. */
class ConfirmedStateTest {
  private static Simulation group(long seed, int n, Conditions conditions) {
    Simulation group = new Simulation(seed, Profiles.of("lan"), conditions);
    group.startFormed(n);
    group.runFor(100);
    return group;
  }

  /** Writes changes sequentially. Each must have reached all members when it is confirmed. */
  private static List<Long> confirmations(Simulation group, int writes) {
    List<Long> took = new ArrayList<>();
    for (int i = 0; i < writes; i++) {
      SimPeer writer = group.peer("peer-" + i % 5);
      String value = "" + i;
      long start = group.now();
      writer
          .state()
          .setAll(
              Map.of("a", value, "b", value),
              5_000,
              missing -> {
                assertEquals(List.of(), missing);
                took.add(group.now() - start);
                for (SimPeer peer : group.peers()) {
                  assertEquals(value, peer.state().get(writer.name(), "a"), peer.name());
                  assertEquals(value, peer.state().get(writer.name(), "b"), peer.name());
                }
              });
      while (took.size() <= i && group.now() - start <= 5_100) {
        group.runFor(10);
      }
      assertEquals(i + 1, took.size());
    }
    took.sort(null);
    return took;
  }

  @Test
  void aHundredPeersConfirmWithinMilliseconds() {
    List<Long> took = confirmations(group(1, 100, Conditions.LAN), 20);
    assertTrue(took.get(10) <= 30, took.toString());
  }

  @Test
  void aConfirmedChangeWaitsForNoTimer() {
    Simulation group = group(1, 3, Conditions.uniform(1, 1, 0, 0));

    assertEquals(List.of(2L, 2L, 2L), confirmations(group, 3));
  }

  @Test
  @LongSimulation
  void allChangesAreConfirmedWithThirtyPercentLoss() {
    // The median of a single seed varies by 150 ms.
    List<Long> took = new ArrayList<>();
    for (int seed = 1; seed <= 5; seed++) {
      took.addAll(confirmations(group(seed, 100, Conditions.LAN.withLoss(0.3)), 20));
    }
    took.sort(null);
    assertTrue(took.get(50) <= 500, took.toString());
  }

  @Test
  void aJoinerHasItsSeedsStateOnceItHasCaughtUp() {
    Simulation group = group(3, 10, Conditions.LAN);
    for (int i = 0; i < 10; i++) {
      group.peer("peer-" + i).state().set("zone", "" + i);
    }
    group.runFor(2_000);
    Map<String, String> all = group.peer("peer-0").state().shown();
    assertEquals(10, all.size());
    SimPeer late = group.start("late", group.peer("peer-0").address().toString());
    long start = group.now();
    List<Long> took = new ArrayList<>();
    late.state()
        .onceInStep(
            () -> {
              took.add(group.now() - start);
              assertEquals(all, late.state().shown());
            });
    group.runFor(1_000);
    assertEquals(1, took.size());
    assertTrue(took.get(0) <= 20, took.toString());
  }

  @Test
  void aJoinAsksOneMemberAndTheFirstServiceStillAsksSeveral() {
    Simulation group = group(3, 10, Conditions.LAN);
    SimPeer peer = group.peer("peer-0");
    group.runFor(10_000); // until the monitoring connections are open
    long before = group.traffic().streams();

    peer.input(
        () -> {
          long token = peer.peer().state().catchUp(peer.now(), false, peer.effects());
          peer.state().await(token, missing -> {});
        });
    group.runFor(200);
    assertEquals(1, group.traffic().streams() - before);

    peer.state().onceInStep(() -> {});
    group.runFor(200);
    assertEquals(1 + 8, group.traffic().streams() - before);
  }

  /** A random draw can miss the only other member, which must not count as being alone. */
  @Test
  void aPeerHasNotCaughtUpWhileTheOnlyOtherMemberStalls() {
    for (long seed = 0; seed < 200; seed++) {
      Simulation group = new Simulation(seed, Profiles.of("wan"), Conditions.LAN);
      group.startFormed(2);
      group.pause("peer-0", 2_500);
      List<Long> ended = new ArrayList<>();
      group.peer("peer-1").state().onceInStep(() -> ended.add(group.now()));
      group.runFor(2_400);
      assertEquals(List.of(), ended, "seed " + seed);
      group.runFor(1_000);
      assertEquals(1, ended.size(), "seed " + seed);
    }
  }

  /** Its first attempts fail; the seed is found soon after it has started. */
  @Test
  void aSeedThatStartsLaterIsJoinedSoonAfter() {
    Simulation group = new Simulation(4, Profiles.of("lan"), Conditions.LAN);
    SimPeer seed = group.start("seed");
    seed.state().set("k", "1");
    group.crash("seed");
    SimPeer early = group.start("early", seed.address().toString());
    List<Long> took = new ArrayList<>();
    early.state().onceInStep(() -> took.add(group.now()));
    group.runFor(2_000);
    assertEquals(List.of(), took);
    group.restart("seed", true);
    long up = group.now();
    group.runFor(1_000);
    assertEquals(1, took.size());
    assertTrue(took.get(0) - up <= 800, took + " " + up);
    assertEquals("1", early.state().get("seed", "k"));
  }

  @Test
  void aLoneOrFirstPeerHasCaughtUpAtOnce() {
    Simulation group = new Simulation(5, Profiles.of("lan"), Conditions.LAN);
    SimPeer first = group.start("first");
    List<String> ended = new ArrayList<>();
    first.state().onceInStep(() -> ended.add("in step"));
    first.state().setAll(Map.of("k", "1"), 1_000, missing -> ended.add("confirmed " + missing));
    group.runFor(10);
    ended.sort(null);
    assertEquals(List.of("confirmed []", "in step"), ended);
  }

  /**
   * Peers write continuously while others join under packet loss. A joiner that has caught up,
   * after all have confirmed its own first write, misses no confirmed change from then on.
   */
  @Test
  @LongSimulation
  void joinsDuringWritesUnderLossMissNothing() {
    for (long seed = 10; seed < 10 + Integer.getInteger("seeds", 3); seed++) {
      new Arrivals(seed).run();
    }
  }

  private static final class Arrivals {
    private final Simulation group;
    private final long seed;
    private final Set<SimPeer> arrived = new LinkedHashSet<>();
    private final Map<String, Integer> confirmed = new TreeMap<>();
    private int confirmations;

    Arrivals(long seed) {
      this.seed = seed;
      this.group = group(seed, 20, Conditions.LAN.withLoss(0.3));
      arrived.addAll(group.peers());
    }

    void run() {
      for (int i = 0; i < 200; i++) {
        write(group.peer("peer-" + i % 20), i);
        if (i % 10 == 0) {
          arrive(group.start("late-" + i, group.peer("peer-" + i % 7).address().toString()));
        }
        group.runFor(25);
      }
      group.runFor(40_000); // a TCP connection alone may take 10 s
      assertEquals(40, arrived.size(), "seed " + seed);
      assertEquals(200, confirmations, "seed " + seed);
    }

    private void write(SimPeer writer, int number) {
      writer
          .state()
          .setAll(
              Map.of("n", "" + number),
              10_000,
              missing -> {
                assertEquals(List.of(), missing, "seed " + seed);
                confirmations++;
                confirmed.merge(writer.name(), number, Math::max);
                arrived.forEach(peer -> holdsAll(peer, "confirmed"));
              });
    }

    private void arrive(SimPeer peer) {
      peer.state()
          .onceInStep(
              () ->
                  peer.state()
                      .setAll(
                          Map.of("here", "true"),
                          10_000,
                          missing -> peer.state().onceInStep(() -> arrived(peer))));
    }

    private void arrived(SimPeer peer) {
      arrived.add(peer);
      holdsAll(peer, "arrived");
    }

    private void holdsAll(SimPeer peer, String when) {
      confirmed.forEach(
          (writer, number) -> {
            String held = peer.state().get(writer, "n");
            assertTrue(
                held != null && Integer.parseInt(held) >= number,
                () ->
                    peer.name()
                        + " has "
                        + held
                        + " of "
                        + writer
                        + ", "
                        + number
                        + " was "
                        + when
                        + ", seed "
                        + seed);
          });
    }
  }
}
