package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.PartitionNews;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Half an hour of sequential and overlapping partitions, crashes and pauses. All reports of the
 * peers are compared with the injected faults.
 */
@LongSimulation
class ReportAccuracyTest {
  private static final long SECOND = 1_000;
  private static final int PEERS = 7;
  private static final int SEEDS = Integer.getInteger("words.seeds", 3);

  /** A report may lag by this long: failures are declared first, and then pings must time out. */
  private static final int MEMORY_SECONDS = 60;

  /** All may report agreement for this long while views differ, because updates are in transit. */
  private static final int MOST_WRONG_SECONDS = 12;

  private final Map<String, Integer> wrong = new HashMap<>();
  private final Map<String, Integer> read = new HashMap<>();
  private final Deque<Moment> past = new ArrayDeque<>();
  private final Set<String> apart = new HashSet<>();
  private final Map<String, Long> pausedUntil = new HashMap<>();
  private int said;

  /**
   * The true state at one time. Silent members are unreachable, and ended ones refuse connections.
   */
  private record Moment(Set<String> apart, Set<String> silent, Set<String> ended) {
    boolean fits(String self, PartitionNews news) {
      return news.here().stream().allMatch(name -> name.equals(self) || reaches(self, name))
          && news.there().stream().noneMatch(name -> reaches(self, name) || refuses(self, name));
    }

    private boolean sameSide(String a, String b) {
      return apart.contains(a) == apart.contains(b);
    }

    private boolean reaches(String self, String name) {
      return sameSide(self, name) && !silent.contains(name) && !ended.contains(name);
    }

    private boolean refuses(String self, String name) {
      return sameSide(self, name) && ended.contains(name);
    }
  }

  @TestFactory
  Stream<DynamicTest> allReportsDuringHalfAnHourOfFaultsAreTrue() {
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest("seed " + seed, () -> new ReportAccuracyTest().run(seed)));
  }

  private void run(long seed) {
    Simulation sim =
        SimFixture.converged(seed, ProtocolConfig.lan(), Conditions.LAN, PEERS, 60 * SECOND);
    Random random = new Random(seed);
    long end = sim.now() + 30 * 60 * SECOND;
    while (sim.now() < end) {
      fault(sim, random);
      look(sim, 20 + random.nextInt(100));
    }
    calm(sim);
    look(sim, 60);
    assertTrue(sim.agreed(), "in the end all agree");
    for (SimPeer peer : sim.peers()) {
      assertTrue(peer.peer().problems(peer.now()).isEmpty(), peer.peer().problems(0).toString());
      assertTrue(peer.peer().agreement(peer.now()).agreed(), peer.name());
    }
    assertTrue(said > 0, "partitions were told of");
  }

  private void fault(Simulation sim, Random random) {
    String one = "peer-" + random.nextInt(PEERS);
    switch (random.nextInt(5)) {
      case 0, 1 -> {
        boolean healed = apart.isEmpty();
        sim.heal();
        apart.clear();
        for (int i = 0; healed && i < PEERS; i++) {
          if (random.nextInt(3) == 0) {
            apart.add("peer-" + i);
          }
        }
        sim.partition(apart);
      }
      case 2 -> {
        if (sim.peer(one).running()) {
          sim.crash(one);
          pausedUntil.remove(one);
        } else {
          sim.restart(one, true);
        }
      }
      case 3 -> {
        if (sim.peer(one).running() && pausedUntil.getOrDefault(one, 0L) < sim.now()) {
          long millis = SECOND * (1 + random.nextInt(25));
          sim.pause(one, millis);
          pausedUntil.put(one, sim.now() + millis);
        }
      }
      default -> calm(sim);
    }
  }

  private void calm(Simulation sim) {
    sim.heal();
    apart.clear();
    for (int i = 0; i < PEERS; i++) {
      if (!sim.peer("peer-" + i).running()) {
        sim.restart("peer-" + i, true);
      }
    }
  }

  private void look(Simulation sim, int seconds) {
    for (int i = 0; i < seconds; i++) {
      sim.runFor(SECOND);
      past.addFirst(moment(sim));
      if (past.size() > MEMORY_SECONDS) {
        past.removeLast();
      }
      for (SimPeer peer : sim.peers()) {
        partitions(peer);
        if (peer.running() && !peer.paused()) {
          agreement(sim, peer);
        }
      }
    }
  }

  private Moment moment(Simulation sim) {
    Set<String> silent = new TreeSet<>();
    Set<String> ended = new TreeSet<>();
    for (int i = 0; i < PEERS; i++) {
      SimPeer peer = sim.peer("peer-" + i);
      if (!peer.running()) {
        ended.add(peer.name());
      } else if (peer.paused()) {
        silent.add(peer.name());
      }
    }
    return new Moment(Set.copyOf(apart), silent, ended);
  }

  private void partitions(SimPeer peer) {
    List<PartitionNews> news = peer.talk().partitions();
    for (PartitionNews each : news.subList(read.getOrDefault(peer.name(), 0), news.size())) {
      said++;
      assertTrue(
          each.healed() || past.stream().anyMatch(moment -> moment.fits(peer.name(), each)),
          () ->
              peer.name() + " said " + each + ", and of late it was " + new LinkedHashSet<>(past));
    }
    read.put(peer.name(), news.size());
  }

  private static String views(Simulation sim) {
    StringBuilder views = new StringBuilder();
    for (SimPeer peer : sim.peers()) {
      if (peer.running()) {
        views.append(peer.name()).append(" sees ");
        peer.peer()
            .members(peer.now())
            .forEach(
                m ->
                    views
                        .append(m.name())
                        .append(' ')
                        .append(m.state())
                        .append(m.incarnation())
                        .append(", "));
        views.append(peer.peer().agreement(peer.now()).why()).append("; ");
      }
    }
    return views.toString();
  }

  private void agreement(Simulation sim, SimPeer peer) {
    Digest own = peer.peer().digest();
    boolean differs =
        sim.peers().stream()
            .filter(other -> other.running() && !other.paused())
            // A member that was seen to end and has restarted out of reach is not listed by anyone
            // yet.
            .filter(other -> other.peer().notReady().isEmpty())
            .filter(other -> other.peer().members(other.now()).size() > 1)
            .anyMatch(other -> !other.peer().digest().equals(own));
    boolean lies = differs && peer.peer().agreement(peer.now()).agreed();
    int inARow = lies ? wrong.getOrDefault(peer.name(), 0) + 1 : 0;
    wrong.put(peer.name(), inARow);
    assertTrue(
        inARow <= MOST_WRONG_SECONDS,
        () -> peer.name() + " says for long that all agree, at " + sim.now() + "; " + views(sim));
  }
}
