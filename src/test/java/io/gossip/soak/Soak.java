package io.gossip.soak;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Applies steps to a cluster under load. The seed determines the order of the steps and their
 * random choices, but not the timing of the processes.
 */
final class Soak {
  /**
   * What to run.
   *
   * @param duration steps repeat until this has elapsed; each runs at least {@code rounds} times
   * @param initial the first nodes; if they differ from {@code template}, the run begins with a
   *     rolling upgrade, a conversion to durable mode, or both
   */
  record Plan(
      long seed,
      Duration duration,
      int rounds,
      int entries,
      List<Step> steps,
      Cluster.Template initial,
      Cluster.Template template) {}

  private final Plan plan;
  private final Cluster cluster;
  private final Workload workload;
  private final Random random;
  private final Map<Step, Integer> completed = new EnumMap<>(Step.class);
  private Cluster.Template template;

  private Soak(Plan plan, Cluster cluster, Workload workload) {
    this.plan = plan;
    this.cluster = cluster;
    this.workload = workload;
    template = plan.template();
    // The first outputs of Random are similar for adjacent seeds.
    random = new Random(new SplittableRandom(plan.seed()).nextLong());
  }

  /** Throws an {@link AssertionError} if a check fails. */
  static void run(Plan plan, Path logs) throws IOException, InterruptedException {
    Cluster.log("Soak test with seed %d", plan.seed());
    try (Cluster cluster =
            new Cluster(logs, plan.steps().stream().anyMatch(Step::needsNamespaces));
        Workload workload =
            new Workload(cluster, plan.entries(), new SplittableRandom(plan.seed()))) {
      Soak soak = new Soak(plan, cluster, workload);
      long start = System.nanoTime();
      try {
        soak.runSteps();
        workload.verify();
      } finally {
        Cluster.log(
            "Summary: seed %d, %.0f s, %d processes, steps %s",
            plan.seed(), Cluster.secondsSince(start), cluster.all().size(), soak.completed);
        Cluster.log("  %s", workload.counts());
        workload.errors().forEach((error, count) -> Cluster.log("  %,7d %s", count, error));
      }
    }
    Cluster.log(
        "PASSED: %,d entries verified; no write lost, no counter value repeated, no token decreased",
        plan.entries());
  }

  private void runSteps() throws IOException, InterruptedException {
    cluster.start(plan.initial(), Cluster.SIZE);
    cluster.awaitFaultTolerance();
    cluster.fill(plan.entries(), Workload.VALUE_BYTES);
    cluster.nodes().forEach(workload::attach);
    workload.awaitProgress(cluster.nodes());
    long start = System.nanoTime();
    if (!plan.initial().classPath().equals(plan.template().classPath())) {
      upgrade();
    }
    if (template.durable()) {
      pinDataId();
      if (!plan.initial().durable()) {
        makeDurable();
      }
    }
    List<Step> round = new ArrayList<>(plan.steps());
    for (int i = 0;
        i < plan.rounds() * round.size()
            || Cluster.secondsSince(start) < plan.duration().toSeconds();
        i++) {
      if (i % round.size() == 0) {
        Collections.shuffle(round, random);
      }
      runStep(round.get(i % round.size()));
    }
    cluster.awaitFaultTolerance();
  }

  private void runStep(Step step) throws IOException, InterruptedException {
    NodeProcess leader = cluster.awaitFaultTolerance();
    int number = 1 + completed.values().stream().mapToInt(Integer::intValue).sum();
    Cluster.log("Step %d: %s, leader %s", number, step, leader);
    apply(step, targets(leader));
    workload.awaitProgress(cluster.nodes());
    completed.merge(step, 1, Integer::sum);
    Cluster.log("  %s", workload.counts());
  }

  /**
   * Follows the manual's upgrade procedure: one node at a time, the leader last, and all voters
   * present before each step. Every mix of versions has to serve calls and survive the faults that
   * replace no node.
   */
  private void upgrade() throws IOException, InterruptedException {
    List<NodeProcess> old = new ArrayList<>(cluster.nodes());
    while (!old.isEmpty()) {
      NodeProcess leader = cluster.awaitFaultTolerance();
      NodeProcess next = old.remove(old.get(0).equals(leader) ? old.size() - 1 : 0);
      Cluster.log("Upgrading %s, leader %s", next, leader);
      if (plan.initial().durable()) {
        restart(next);
      } else {
        cluster.start(template.inMemory(), 1).forEach(workload::attach);
        stop(List.of(next));
      }
      workload.awaitProgress(cluster.nodes());
      for (Step step : plan.steps()) {
        if (!old.isEmpty() && step.keepsProcesses()) {
          runStep(step);
        }
      }
    }
    Cluster.log("  upgraded: %s", workload.counts());
  }

  /** Sets {@code dataId} on all later nodes. */
  private void pinDataId() throws InterruptedException {
    Object id = assertDoesNotThrow(cluster.awaitFaultTolerance()::voting).getValue("dataId");
    template = template.withDataId(Long.parseLong(id.toString()));
    Cluster.log("New nodes start with dataId %s", id);
  }

  /** A rolling restart. Only durable nodes vote, so there is one voter until the last step. */
  private void makeDurable() throws IOException, InterruptedException {
    for (NodeProcess old : cluster.nodes()) {
      Cluster.log("Restarting %s with a data directory", old);
      stop(List.of(old));
      scaleTo(Cluster.SIZE);
      workload.awaitProgress(cluster.nodes());
    }
    Cluster.log("  durable: %s", workload.counts());
  }

  /** The nodes in the order in which a step affects them. The leader is first half of the time. */
  private List<NodeProcess> targets(NodeProcess leader) {
    List<NodeProcess> nodes = new ArrayList<>(cluster.nodes());
    nodes.remove(leader);
    Collections.shuffle(nodes, random);
    nodes.add(random.nextBoolean() ? 0 : 1 + random.nextInt(nodes.size()), leader);
    return nodes;
  }

  private void apply(Step step, List<NodeProcess> nodes) throws IOException, InterruptedException {
    NodeProcess target = nodes.get(0);
    List<NodeProcess> others = nodes.subList(1, nodes.size());
    switch (step) {
      case ROLLING -> {
        for (NodeProcess old : nodes) {
          scaleTo(Cluster.SIZE + 1);
          stop(List.of(old));
        }
      }
      case BLUE_GREEN -> {
        scaleTo(2 * Cluster.SIZE);
        stop(nodes);
      }
      case SCALE_OUT -> {
        scaleTo(Cluster.SIZE + 2);
        workload.awaitProgress(cluster.nodes());
        stop(targets(cluster.awaitFaultTolerance()).subList(0, 2));
      }
      case SCALE_IN -> stop(nodes.subList(0, 1 + random.nextInt(2)));
      case KILL -> cluster.kill(List.of(target));
      case KILL_AND_STOP -> {
        cluster.kill(List.of(target));
        cluster.stop(others.subList(0, 1), template.graceSeconds());
        if (template.durable()) {
          // Both keep their seats, so there is no quorum until they return.
          scaleTo(Cluster.SIZE);
        }
      }
      case RESTART -> {
        for (NodeProcess old : nodes) {
          restart(old);
        }
      }
      case KILL_ALL -> {
        cluster.kill(nodes);
        scaleTo(Cluster.SIZE);
      }
      case PAUSE -> {
        target.signal("STOP");
        outage(step, target, others);
        target.signal("CONT");
      }
      case PARTITION -> {
        cluster.network().isolate(List.of(target.address()));
        outage(step, target, others);
        cluster.network().heal();
      }
      case HOST_LOSS -> {
        cluster.network().isolate(List.of(target.address()));
        cluster.kill(List.of(target));
        cluster.volumes().deleteDetached();
        outage(step, target, others);
        cluster.network().heal();
      }
    }
    if (cluster.nodes().size() < Cluster.SIZE) {
      workload.awaitProgress(cluster.nodes());
      scaleTo(Cluster.SIZE);
    }
  }

  /** Lasts until the majority makes progress and, every other time, has detected the failure. */
  private void outage(Step step, NodeProcess target, List<NodeProcess> majority)
      throws InterruptedException {
    long start = System.nanoTime();
    if (completed.getOrDefault(step, 0) % 2 == 0) {
      for (NodeProcess node : majority) {
        cluster.await(
            node + " to detect the failure of " + target,
            () -> node.number("nodes") == majority.size());
      }
    }
    workload.awaitProgress(majority);
    Cluster.log("  unreachable for %.1f s: %s", Cluster.secondsSince(start), target);
  }

  /** Replaces a durable node with a new process that takes over its directory. */
  private void restart(NodeProcess node) throws IOException, InterruptedException {
    cluster.stop(List.of(node), template.graceSeconds());
    workload.awaitProgress(cluster.nodes());
    scaleTo(Cluster.SIZE);
  }

  private void scaleTo(int size) throws IOException, InterruptedException {
    cluster.start(template, size - cluster.nodes().size()).forEach(workload::attach);
  }

  /** Removes the nodes permanently. */
  private void stop(List<NodeProcess> nodes) throws IOException, InterruptedException {
    for (NodeProcess node : nodes) {
      if (cluster.isDurable(node)) {
        assertDoesNotThrow(node::decommission);
      }
    }
    cluster.stop(nodes, template.graceSeconds());
    cluster.volumes().deleteDetached();
  }
}
