package io.gossip.integration.cluster.eventbus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BusPortsTest {
  private static final String NODE = "b@1";

  private final BusPorts ports = new BusPorts();
  private final Set<String> inUse = new HashSet<>(Set.of(NODE));
  private final Set<String> gone = new HashSet<>();
  private final Set<String> suspect = new HashSet<>();

  private List<BusPorts.Attempt> round(BooleanSupplier probe, BooleanSupplier connection) {
    List<BusPorts.Attempt> attempts =
        ports.next(inUse, node -> !gone.contains(node), suspect::contains);
    for (BusPorts.Attempt attempt : attempts) {
      if (attempt.failing()) {
        ports.connectionEnded(attempt.node(), connection.getAsBoolean());
      }
      if (attempt.probe()) {
        ports.probeEnded(attempt.node(), probe.getAsBoolean());
      }
    }
    return attempts;
  }

  private List<String> after(int rounds, boolean probes, boolean connections) {
    for (int i = 0; i < rounds; i++) {
      round(() -> probes, () -> connections);
    }
    return ports.unreachable();
  }

  @Test
  void blockedPortIsReportedUntilAProbeSucceedsEvenIfTheApplicationGivesUp() {
    assertEquals(List.of(), after(3, false, false));
    assertEquals(List.of(NODE), after(1, false, false));
    inUse.clear();
    assertEquals(List.of(NODE), after(500, false, false));
    assertEquals(List.of(NODE), after(30, false, true), "Vert.x's connection is still stalled");
    assertEquals(List.of(), after(1, true, true));
    assertEquals(List.of(), round(() -> true, () -> true));
  }

  @Test
  void openPortEndsTheReportEvenIfAnInterceptorDropsProbes() {
    after(4, false, false);
    assertEquals(List.of(), after(NodeReachability.MAX_PROBES, false, true));
  }

  @Test
  void busyEventLoopIsNotReported() {
    assertEquals(List.of(), after(500, false, true));
  }

  @Test
  void crashedNodeIsLeftToFailureDetection() {
    after(3, false, false);
    suspect.add(NODE);
    assertEquals(List.of(), after(30, false, false));
    suspect.clear();
    assertEquals(List.of(), after(2, false, false));
    assertEquals(List.of(NODE), after(1, false, false));
    gone.add(NODE);
    assertEquals(List.of(), after(1, false, false));
  }

  @Test
  void nodeThatWithdrawsItsConsumersMayCloseItsPort() {
    after(2, false, false);
    inUse.clear();
    assertEquals(List.of(), after(30, false, false));
  }

  @Test
  void lostRepliesStartTheConnectionsAtOnce() {
    ports.repliesLost(NODE);
    assertEquals(List.of(NODE), after(BusPorts.FAILED_CONNECTIONS, false, false));
  }

  /** An attempt fails if two exchanges in a row lose a packet in either direction. */
  @Test
  void tenPercentPacketLossForADayIsNotReported() {
    Random random = new Random(1);
    BooleanSupplier attempt = () -> random.nextDouble() >= 0.19 * 0.19;
    for (int second = 0; second < 86_400; second++) {
      round(attempt, attempt);
      assertEquals(List.of(), ports.unreachable());
    }
  }

  @Test
  void manyNodesAreProbedInTurn() {
    IntStream.range(1, 40).forEach(i -> inUse.add("n" + i + "@1"));
    List<String> probed = new ArrayList<>();
    for (int i = 0; i < 40 / BusPorts.MAX_PER_ROUND; i++) {
      List<BusPorts.Attempt> attempts = round(() -> true, () -> true);
      assertTrue(attempts.size() <= BusPorts.MAX_PER_ROUND);
      attempts.forEach(attempt -> probed.add(attempt.node()));
    }
    assertEquals(inUse, Set.copyOf(probed));
  }
}
