package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A signing member's state cannot be forged, and no state is lost in a mixed cluster. */
@LongSimulation
class SignedStateTest {
  private static final long SECOND = 1_000;
  private static final int PEERS = 12;

  private Simulation sim;
  private final Map<String, String> written = new TreeMap<>();

  private void form(int seed, int signing, Conditions conditions) {
    sim = new Simulation(seed, Profiles.of("lan"), conditions);
    sim.signed(name -> number(name) < signing);
    sim.startGroup(PEERS);
    assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0, "did not form");
  }

  private static int number(String name) {
    return Integer.parseInt(name.substring(name.indexOf('-') + 1));
  }

  private void set(String name, String key, String value) {
    sim.peer(name).state().set(key, value);
    written.put(name + "/" + key, value);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void forgersCannotWriteState(int seed) {
    assertEquals(Map.of(), believed(seed, PEERS));
    Map<String, Integer> unsigned = believed(seed, 0);
    assertTrue(unsigned.getOrDefault("other values", 0) > 100, unsigned.toString());
    assertTrue(unsigned.getOrDefault("gone", 0) > 100, unsigned.toString());
  }

  /** Peers that do not sign accept forgeries, and get the true state again afterwards. */
  @ParameterizedTest
  @ValueSource(ints = {4, 5, 6})
  void aSigningMembersStateIsSafeInAMixedCluster(int seed) {
    assertEquals(Map.of(), believed(seed, PEERS / 2));
    sim.runFor(60 * SECOND);
    for (SimPeer peer : sim.peers()) {
      written.put(peer.name() + "/lease", "1");
    }
    for (SimPeer peer : sim.peers()) {
      assertEquals(written, peer.state().shown(), peer.name());
    }
  }

  /** They are verified in portions, so that other work does not wait for all of them. */
  @Test
  void aNewcomerReceivesTheSignedStateOfManyMembers() {
    sim = new Simulation(7, Profiles.of("lan"), Conditions.LAN);
    sim.signed(name -> true);
    sim.startGroup(130);
    assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0, "did not form");
    sim.peers().forEach(peer -> set(peer.name(), "role", "1"));
    sim.runFor(60 * SECOND);
    SimPeer late = sim.start("late", sim.peer("peer-0").address().toString());
    List<Integer> held = new ArrayList<>();
    late.state().onceInStep(() -> held.add(late.state().shown().size()));
    sim.runFor(10 * SECOND);
    assertEquals(List.of(130), held);
  }

  /**
   * The forged state of signing members that other signing members published at least briefly, with
   * counts. If no member signs, all members are considered.
   */
  private Map<String, Integer> believed(int seed, int signing) {
    form(seed, signing, Conditions.LAN);
    for (SimPeer peer : sim.peers()) {
      set(peer.name(), "role", "\"web\"");
      peer.state().set("lease", "1", 600 * SECOND, "");
    }
    sim.runFor(20 * SECOND);
    Map<String, Integer> believed = new TreeMap<>();
    int safe = signing == 0 ? PEERS : signing;
    for (SimPeer peer : sim.peers().stream().limit(safe).toList()) {
      peer.state()
          .onChange(
              entry -> {
                boolean forged = entry.gone() || entry.value().text().equals("\"forged\"");
                if (forged && number(entry.peer()) < safe) {
                  String what = entry.gone() ? "gone" : "other values";
                  believed.merge(what, 1, Integer::sum);
                }
              });
    }
    for (int i = 0; i < 3; i++) {
      Impersonator forger = new Impersonator(sim, sim.freshAddress());
      for (int strikes = 0; strikes < 400; strikes++) {
        sim.after(50L * strikes, () -> forger.write(List.copyOf(sim.peers())));
      }
    }
    sim.runFor(60 * SECOND);
    return believed;
  }

  /** Some peers sign, some only forward signatures, and some run an earlier version. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void nothingIsLostWithLossPartitionsAndRestarts(int seed) {
    form(seed, seed % 2 == 0 ? PEERS : 5, Conditions.LAN.withLoss(0.1));
    if (seed % 4 == 1) {
      List.of(8, 9, 10, 11)
          .forEach(i -> Strangers.of(sim).addEarlier(sim.peer("peer-" + i).address()));
    }
    Random random = new Random(seed);
    List<String> apart = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      apart.add("peer-" + random.nextInt(PEERS));
    }
    for (int step = 0; step < 120; step++) {
      change(random, step);
      if (step == 30) {
        sim.partition(apart);
      } else if (step == 80) {
        sim.heal();
      } else if (step % 25 == 10) {
        String name = "peer-" + random.nextInt(PEERS);
        sim.crash(name);
        sim.runFor(random.nextInt(8_000));
        sim.restart(name, true);
      }
      sim.runFor(random.nextInt(1_000));
    }
    sim.runFor(120 * SECOND);
    for (SimPeer peer : sim.peers()) {
      assertEquals(written, peer.state().shown(), peer.name());
      assertEquals(written, peer.state().seen(), peer.name() + " was told");
    }
  }

  private void change(Random random, int step) {
    String name = "peer-" + random.nextInt(PEERS);
    String key = "key-" + random.nextInt(5);
    if (random.nextInt(5) == 0) {
      sim.peer(name).state().delete(key);
      written.remove(name + "/" + key);
    } else {
      set(name, key, "" + step);
    }
  }
}
