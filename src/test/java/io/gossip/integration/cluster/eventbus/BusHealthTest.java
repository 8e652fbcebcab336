package io.gossip.integration.cluster.eventbus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.integration.cluster.eventbus.BusReadiness.Status;
import io.gossip.integration.cluster.eventbus.Diagnosis.Cause;
import io.gossip.member.internal.Problem;
import io.gossip.services.calls.CallRecorder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Several nodes on a model of the event bus, in rounds of one second. */
class BusHealthTest {
  private final Random random = new Random(1);
  private final List<Node> nodes = new ArrayList<>();
  private long now;
  private double loss;

  private final class Node {
    final String id;
    final CallRecorder recorder = new CallRecorder();
    final BusHealth health;
    final Set<String> inUse = new HashSet<>();
    BusReport report = BusReport.NONE;
    List<Problem> problems = List.of();
    List<ProbeTargets.Attempt> attempts = List.of();
    boolean portClosed;
    boolean behindProxy;
    boolean loopBlocked;
    boolean dropsProbes;
    boolean paused;
    boolean suspect;
    boolean selfProbePending;

    Node(String name) {
      id = name + "@1";
      health = new BusHealth(id, BusTls.NONE, recorder, node -> "host:1");
      nodes.add(this);
    }

    boolean receives() {
      return !(portClosed || behindProxy || loopBlocked || dropsProbes || paused);
    }

    boolean ready() {
      return report.status() == Status.READY || report.status() == Status.FAULTY;
    }

    List<String> codes() {
      return problems.stream().map(each -> each.code() + each.members()).toList();
    }

    void round() {
      SortedMap<String, BusHealth.Other> others = new TreeMap<>();
      for (Node other : nodes) {
        if (!other.id.equals(id)) {
          others.put(other.id, new BusHealth.Other(true, other.suspect, other.report));
        }
      }
      BusHealth.Round round = health.next(now, others, inUse);
      attempts = round.attempts();
      attempts.forEach(this::send);
      selfProbePending |= round.self();
      if (selfProbePending && !loopBlocked) {
        selfProbePending = false;
        health.selfProbeEnded(!dropsProbes);
      }
      BusHealth.Result result = health.evaluate(now, Instant.EPOCH, others, false);
      problems = result.problems();
      if (!result.report().equals(report)) {
        report = BusReport.of(result.report().toBytes());
      }
    }

    void send(ProbeTargets.Attempt attempt) {
      Node to =
          nodes.stream().filter(each -> each.id.equals(attempt.node())).findAny().orElseThrow();
      if (attempt.diagnose()) {
        Cause open = to.behindProxy ? Cause.DROPPED : Cause.SILENT;
        health.diagnosed(to.id, new Diagnosis(to.portClosed ? Cause.CLOSED_PORT : open, ""));
      }
      if (!loopBlocked && to.receives() && random.nextDouble() >= loss) {
        if (attempt.overdue()) {
          to.health.repliesLost(id);
        }
        if (receives()) {
          health.responded(to.id, now);
        }
      }
    }
  }

  private void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      now += 1_000;
      Collections.shuffle(nodes, random);
      nodes.stream().filter(node -> !node.paused).forEach(Node::round);
    }
  }

  private void runWithoutProblems(int seconds) {
    for (int i = 0; i < seconds; i++) {
      run(1);
      nodes.forEach(node -> assertEquals(List.of(), node.codes(), node.id));
    }
  }

  private Node started(String name) {
    Node node = new Node(name);
    run(2);
    return node;
  }

  @Test
  void closedPortIsReportedOnBothNodesUntilItOpensEvenIfTheApplicationGivesUp() {
    Node a = started("a");
    Node b = started("b");
    a.inUse.add(b.id);
    b.portClosed = true;
    run(9);
    a.inUse.clear();
    run(500);
    assertEquals(List.of("event-bus-unreachable[b]"), a.codes());
    assertEquals(List.of("event-bus-port[a]"), b.codes());
    assertTrue(a.problems.get(0).advice().startsWith("Allow TCP"));
    assertTrue(a.ready() && b.ready());
    b.portClosed = false;
    run(13);
    runWithoutProblems(20);
    assertEquals(List.of(), a.attempts);
    assertEquals(List.of(), b.attempts);
  }

  @Test
  void nodeWhoseRepliesAreLostIsNeverBlamed() {
    Node server = started("server");
    Node client = started("client");
    client.inUse.add(server.id);
    client.portClosed = true;
    for (int second = 1; second <= 60; second++) {
      client.portClosed = second < 40;
      run(1);
      assertFalse(client.codes().contains("event-bus-unreachable[server]"), "second " + second);
      if (second == 12) {
        assertEquals(List.of("event-bus-unreachable[client]"), server.codes());
        assertEquals(List.of("event-bus-port[server]"), client.codes());
      }
    }
    runWithoutProblems(1);
  }

  @Test
  void openPortDoesNotHideFailingProbes() {
    Node a = started("a");
    Node b = started("b");
    a.inUse.add(b.id);
    b.behindProxy = true;
    run(8);
    assertEquals(List.of("event-bus-unreachable[b]"), a.codes());
    assertTrue(a.problems.get(0).advice().contains("proxy"));
    assertEquals(List.of("event-bus-port[a]"), b.codes());
  }

  @Test
  void nodeWithABlockedEventLoopIsReportedAndBlamesNoOther() {
    Node a = started("a");
    Node b = started("b");
    a.inUse.add(b.id);
    b.inUse.add(a.id);
    b.loopBlocked = true;
    run(60);
    assertEquals(List.of("event-bus-unreachable[b]"), a.codes());
    assertTrue(a.problems.get(0).advice().contains("blocked event loop on b"));
    assertEquals(List.of("event-bus-port[a]"), b.codes());
  }

  @Test
  void slowFirstConnectionsOfANewNodeAreReportedOnlyIfTheyNeverOpen() {
    Node old = started("old");
    Node slow = new Node("slow");
    slow.loopBlocked = true;
    old.inUse.add(slow.id);
    runWithoutProblems(15);
    assertFalse(slow.ready());

    run(10);
    assertEquals(List.of("event-bus-unreachable[slow]"), old.codes());
  }

  @Test
  void briefPauseOfEitherNodeIsNotReported() {
    Node a = started("a");
    Node b = started("b");
    a.inUse.add(b.id);
    b.inUse.add(a.id);
    for (int i = 0; i < 20; i++) {
      b.paused = true;
      runWithoutProblems(4);
      b.paused = false;
      runWithoutProblems(2);
    }
  }

  @Test
  void longPauseOrCrashIsLeftToFailureDetection() {
    Node a = started("a");
    Node b = started("b");
    a.inUse.add(b.id);
    b.inUse.add(a.id);
    b.paused = true;
    runWithoutProblems(5);
    b.suspect = true;
    runWithoutProblems(30);
    b.paused = false;
    b.suspect = false;
    runWithoutProblems(10);
    b.paused = true;
    runWithoutProblems(5);
    nodes.remove(b);
    runWithoutProblems(30);
  }

  @Test
  void findingEndsAndItsSeriesIsForgottenWhenTheNodeHasGone() {
    Node a = started("a");
    Node b = started("b");
    a.inUse.add(b.id);
    b.portClosed = true;
    run(8);
    assertEquals(1, a.recorder.failing(now).size());
    nodes.remove(b);
    runWithoutProblems(1);
    assertEquals(List.of(), a.recorder.failing(now));
  }

  /** An attempt fails if two exchanges in a row lose a packet in either direction. */
  @Test
  @LongSimulation
  void tenPercentPacketLossForADayIsNotReported() {
    started("a").inUse.add(started("b").id);
    loss = 0.19 * 0.19;
    runWithoutProblems(86_400);
  }

  @Test
  void interceptorThatDropsProbesCausesNoFindingAndStopsNoRollout() {
    Node a = started("a");
    a.dropsProbes = true;
    Node b = new Node("b");
    b.dropsProbes = true;
    a.inUse.add(b.id);
    runWithoutProblems(100);
    assertTrue(b.ready());
  }

  @Test
  void manyNodesAreProbedInTurn() {
    Node a = started("a");
    IntStream.range(0, 40).forEach(i -> a.inUse.add(new Node("n" + i).id));
    Set<String> probed = new HashSet<>();
    for (int i = 0; i < 40 / ProbeTargets.MAX_PER_ROUND; i++) {
      run(1);
      assertTrue(a.attempts.size() <= ProbeTargets.MAX_PER_ROUND);
      a.attempts.forEach(attempt -> probed.add(attempt.node()));
    }
    assertEquals(a.inUse, probed);
  }

  @Test
  void brokenNewNodeStaysUnreadyAndTheOthersStayReady() {
    for (int size = 1; size <= 3; size++) {
      nodes.clear();
      List<Node> old = IntStream.range(0, size).mapToObj(i -> started("old" + i)).toList();
      Node broken = new Node("new");
      broken.behindProxy = true;
      old.forEach(node -> node.inUse.add(broken.id));
      run(300);
      assertFalse(broken.ready());
      assertFalse(broken.problems.isEmpty());
      assertTrue(old.stream().allMatch(Node::ready));
      broken.behindProxy = false;
      run(7);
      assertTrue(broken.ready());
    }
  }

  @Test
  void oneBrokenOldNodeDoesNotLetABrokenNewOnePass() {
    Node a = started("a");
    Node b = started("b");
    Node c = started("c");
    c.behindProxy = true;
    a.inUse.add(c.id);
    b.inUse.add(c.id);
    run(30);
    Node broken = new Node("new");
    broken.portClosed = true;
    run(100);
    assertFalse(broken.ready());
  }

  @Test
  void coldStartBesideOneBrokenNodeMakesTheOthersReadyInAnyOrder() {
    for (int start = 0; start < 200; start++) {
      nodes.clear();
      int size = 3 + random.nextInt(10);
      int broken = random.nextInt(size);
      for (int i = 0; i < size; i++) {
        new Node("n" + i).portClosed = i == broken;
        run(random.nextInt(3));
      }
      run(3);
      assertTrue(
          nodes.stream().allMatch(node -> node.portClosed || node.ready()), "start " + start);
    }
  }

  @Test
  void firstRepairedNodeBecomesReadyBesideIdleNodesThatAreAllBroken() {
    List<Node> old = IntStream.range(0, 5).mapToObj(i -> started("old" + i)).toList();
    old.forEach(node -> node.behindProxy = true);
    Node repaired = new Node("new");
    run(15);
    assertTrue(repaired.ready());
  }

  @Test
  void newNodeReplacesTheOnlyNodeIfItsEventLoopIsBlocked() {
    started("old").loopBlocked = true;
    Node replacement = new Node("new");
    run(10);
    assertTrue(replacement.ready());
  }

  @Test
  void nodeWithARejectedCertificateAlsoWaitsForFaultyNodes() {
    BusReadiness readiness = new BusReadiness();
    readiness.update(List.of(Status.FAULTY), true);
    assertFalse(readiness.passed());
    readiness.update(List.of(Status.WAITING), true);
    assertTrue(readiness.passed());
  }
}
