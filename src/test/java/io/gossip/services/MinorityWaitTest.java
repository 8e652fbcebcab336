package io.gossip.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.sim.Conditions;
import io.gossip.sim.Observer;
import io.gossip.sim.SimPeer;
import io.gossip.sim.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Feeds the rule with the events of the real failure detector. The injected fault is the oracle.
 */
@LongSimulation
class MinorityWaitTest {
  private static final long DELAY = 30_000;

  /** A minority notices a cut within this time. */
  private static final long NOTICED_MILLIS = 5_000;

  private static final int SEEDS = Integer.getInteger("seeds", 3);

  /** One member's rule, and what a user of the rule would have done. */
  private static final class View {
    final MinorityWait wait;
    final Set<String> failed = new TreeSet<>();

    /** Healing can report one of these as failed for an instant, which is not a lost majority. */
    final Set<String> sameSide = new TreeSet<>();

    long firstFailure = -1;
    long firstTakeover = -1;
    boolean delayed;

    View(long delay) {
      wait = new MinorityWait(delay);
    }

    void changed(long now, MemberEvent event) {
      wait.changed(now, event);
      if (event.member().state() == MemberState.DEAD && !sameSide.contains(event.member().name())) {
        failed.add(event.member().name());
      } else {
        failed.remove(event.member().name());
      }
      act(now);
    }

    void act(long now) {
      if (!failed.isEmpty()) {
        firstFailure = firstFailure < 0 ? now : firstFailure;
        if (wait.waitMillis(now) > 0) {
          delayed = true;
        } else if (firstTakeover < 0) {
          firstTakeover = now;
        }
      }
    }
  }

  private static final class Cluster implements Observer {
    final Simulation sim;
    final Map<String, View> views = new HashMap<>();

    /** In random order. */
    final List<String> names = new ArrayList<>();

    Cluster(int seed, int size, long delay) {
      sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
      sim.startFormed(size);
      sim.runFor(40_000);
      sim.peers().forEach(peer -> names.add(peer.name()));
      names.forEach(name -> views.put(name, new View(delay)));
      names.forEach(this::list);
      Collections.shuffle(names, new Random(seed));
      sim.watch(this);
    }

    void list(String name) {
      List<Member> all = sim.peer(name).peer().members(sim.now());
      views.get(name).wait.members(sim.now(), all);
    }

    @Override
    public void published(long now, SimPeer peer, MemberEvent event) {
      if (views.containsKey(peer.name())) {
        views.get(peer.name()).changed(now, event);
      }
    }

    void runFor(long millis) {
      for (long done = 0; done < millis; done += 100) {
        sim.runFor(100);
        views.values().forEach(view -> view.act(sim.now()));
      }
    }

    /** Cuts off this many members, and returns the side that must wait. */
    List<String> cut(int count) {
      List<String> few = names.subList(0, count);
      sim.partition(few);
      boolean winsTie = 2 * count == names.size() && few.contains(Collections.min(names));
      List<String> minority = winsTie ? names.subList(count, names.size()) : few;
      minority.forEach(name -> views.get(name).sameSide.addAll(minority));
      return minority;
    }

    void assertUndelayedExcept(List<String> others) {
      for (String name : names) {
        assertFalse(!others.contains(name) && views.get(name).delayed, name + " was delayed");
      }
    }
  }

  private static void forSeeds(int size, long delay, Consumer<Cluster> scenario) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      try {
        scenario.accept(new Cluster(seed, size, delay));
      } catch (AssertionError failure) {
        throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1,2", "1,3", "1,4", "2,4", "1,5", "2,5", "3,6", "1,7", "2,7", "3,7", "2,20", "9,20"})
  void theMinorityNeverTakesOverInACutOfUpToThirtySeconds(int few, int size) {
    for (long cut : new long[] {6_000, 8_000, 12_000, 20_000, 30_000}) {
      forSeeds(
          size,
          DELAY,
          cluster -> {
            List<String> minority = cluster.cut(few);
            cluster.runFor(cut);
            cluster.assertUndelayedExcept(minority);
            cluster.sim.heal();
            cluster.runFor(20_000);
            for (String name : minority) {
              View view = cluster.views.get(name);
              assertEquals(-1, view.firstTakeover, name + " after a cut of " + cut + " ms");
              assertEquals(0, view.wait.waitMillis(cluster.sim.now()));
              assertFalse(view.wait.outnumbered());
            }
          });
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1,2,30000",
    "2,4,30000",
    "1,7,30000",
    "1,7,60000",
    "2,7,30000",
    "3,7,30000",
    "2,7,1000",
    "3,7,0"
  })
  void theDelayCountsFromTheStartOfTheSilence(int few, int size, long delay) {
    forSeeds(
        size,
        delay,
        cluster -> {
          long start = cluster.sim.now();
          List<String> minority = cluster.cut(few);
          cluster.runFor(90_000);
          cluster.assertUndelayedExcept(minority);
          cluster.views.forEach(
              (name, view) -> {
                long end = start + (minority.contains(name) ? delay : 0);
                assertThat(view.firstTakeover)
                    .as(name)
                    .isBetween(end, Math.max(view.firstFailure, end + NOTICED_MILLIS));
                assertEquals(0, view.wait.waitMillis(cluster.sim.now()));
                assertEquals(minority.contains(name), view.wait.outnumbered(), name);
              });
        });
  }

  @ParameterizedTest
  @CsvSource({"1,2", "2,3", "3,5", "5,7", "15,20"})
  void confirmedCrashesOfMostMembersDelayNobody(int crashed, int size) {
    forSeeds(
        size,
        DELAY,
        cluster -> {
          List<String> victims = cluster.names.subList(0, crashed);
          victims.forEach(cluster.sim::crash);
          cluster.runFor(40_000);
          cluster.assertUndelayedExcept(victims);
          assertEquals(crashed, cluster.views.get(cluster.names.get(crashed)).failed.size());
        });
  }

  @Test
  void membersThatLeaveAfterASilentFailureDelayNobody() {
    forSeeds(
        5,
        DELAY,
        cluster -> {
          List<String> minority = cluster.cut(2);
          cluster.runFor(4_000);
          cluster.sim.leave(cluster.names.get(2));
          cluster.runFor(4_000);
          cluster.sim.crash(cluster.names.get(3));
          cluster.runFor(20_000);
          cluster.assertUndelayedExcept(minority);
        });
  }

  @Test
  void namesThatNeverReturnDelayNobody() {
    forSeeds(
        3,
        DELAY,
        cluster -> {
          String survivor = cluster.names.get(0);
          String seed = cluster.sim.peer(survivor).address().toString();
          String replaced = cluster.names.get(1);
          List<String> gone = new ArrayList<>();
          for (int pod = 0; pod < 8; pod++) {
            gone.add(replaced);
            cluster.sim.partition(gone);
            cluster.runFor(3_000);
            replaced = cluster.sim.start("pod-" + pod, seed).name();
            cluster.runFor(7_000);
          }
          cluster.runFor(20_000);
          View view = cluster.views.get(survivor);
          assertEquals(8, view.failed.size());
          assertFalse(view.delayed);

          cluster.views.put(survivor, new View(DELAY));
          cluster.list(survivor);
          assertEquals(0, cluster.views.get(survivor).wait.waitMillis(cluster.sim.now()));
        });
  }

  @Test
  void forceLeaveEndsTheWait() {
    forSeeds(
        3,
        DELAY,
        cluster -> {
          String alone = cluster.cut(1).get(0);
          cluster.runFor(20_000);
          View view = cluster.views.get(alone);
          assertEquals(-1, view.firstTakeover);
          SimPeer peer = cluster.sim.peer(alone);
          for (String gone : cluster.names.subList(1, 3)) {
            peer.peer().serf().forceLeave(cluster.sim.now(), gone, false, peer.world());
          }
          assertEquals(0, view.wait.waitMillis(cluster.sim.now()));
        });
  }

  @Test
  void aMemberThatMissedTheEventsWaitsToo() {
    forSeeds(
        3,
        DELAY,
        cluster -> {
          String alone = cluster.cut(1).get(0);
          View view = cluster.views.remove(alone);
          cluster.runFor(20_000);
          view.wait.members(cluster.sim.now(), List.of());
          cluster.views.put(alone, view);
          cluster.list(alone);
          assertEquals(DELAY, view.wait.waitMillis(cluster.sim.now()));
          assertEquals("2 of 3 members do not respond", view.wait.describe());
        });
  }
}
