package io.gossip.faults;

import io.gossip.harness.OnHost;
import io.gossip.interop.SerfProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Hosts on a virtual switch. Each runs a vertx-gossip agent and, in a separate cluster, a real Serf
 * agent, so that every fault hits both clusters at the same moment.
 */
final class FaultLab implements AutoCloseable {
  private static final int SEEDS = 3;
  private static final long STEADY_MILLIS = 1_000;
  private static final int REST_SECONDS = 8;
  private static final int FIRST_POD_PORT = 20_000;
  private static final long POD_INTERVAL_MILLIS = 500;

  /** Pods that run at the same time in each cluster. */
  private static final int LIVE_PODS = 4;

  private final List<String> names;
  private final FaultyNetwork network;
  private final Map<String, GossipOnHost> ours = new TreeMap<>();
  private final Map<String, SerfOnHost> serfs = new TreeMap<>();

  private int pods;

  /** The result for one cluster. */
  record Outcome(OptionalLong noticedMillis, OptionalLong backMillis, List<String> wrongDeaths) {}

  /** The results for both clusters. */
  record Result(Fault fault, Outcome ours, Outcome serf) {}

  /**
   * Creates the lab without starting anything.
   *
   * @param folder for logs and databases
   */
  FaultLab(Path folder, List<String> names) throws IOException, InterruptedException {
    this.names = List.copyOf(names);
    this.network = new FaultyNetwork(names);
    List<String> seeds = names.subList(0, Math.min(SEEDS, names.size()));
    for (String name : names) {
      ours.put(name, new GossipOnHost(network, name, folder, seeds));
      serfs.put(name, new SerfOnHost(network, name, seeds));
    }
  }

  FaultyNetwork network() {
    return network;
  }

  GossipOnHost ours(String name) {
    return ours.get(name);
  }

  SerfOnHost serf(String name) {
    return serfs.get(name);
  }

  List<String> names() {
    return names;
  }

  /** Starts all agents, and waits until each lists all others. */
  void formed(int seconds) throws Exception {
    long begin = System.currentTimeMillis();
    // Sequentially, because starting all JVMs at once would take minutes on two cores.
    for (String name : names) {
      start(List.of(name));
      agreed(ours, Map.of(name, Map.of(name, "alive")), begin, seconds);
    }
    awaitWhole(seconds);
  }

  /** Waits until every agent of both clusters lists all members as alive. */
  void awaitWhole(int seconds) throws InterruptedException {
    long begin = System.currentTimeMillis();
    Map<String, Map<String, String>> all = wanted(List.of(List.copyOf(names)), false);
    if (agreed(ours, all, begin, seconds).isEmpty()
        || agreed(serfs, all, begin, seconds).isEmpty()) {
      throw new AssertionError("not all show all: " + views());
    }
  }

  void start(Collection<String> hosts) throws Exception {
    for (String host : hosts) {
      ours.get(host).start();
      serfs.get(host).start();
    }
  }

  void kill(Collection<String> hosts) throws InterruptedException {
    for (String host : hosts) {
      ours.get(host).kill();
      serfs.get(host).kill();
    }
  }

  /** Lets Serf agents with unique names join each cluster, and kills each after two seconds. */
  void churn(String host, int count) throws IOException, InterruptedException {
    Deque<OnHost> running = new ArrayDeque<>();
    try {
      for (int i = 0; i < count; i++) {
        running.add(startPod(host, GossipOnHost.PORT));
        running.add(startPod(host, SerfOnHost.PORT));
        TimeUnit.MILLISECONDS.sleep(POD_INTERVAL_MILLIS);
        while (running.size() >= 2 * LIVE_PODS) {
          running.remove().kill();
        }
      }
    } finally {
      for (OnHost pod : running) {
        pod.kill();
      }
    }
  }

  private OnHost startPod(String host, int seedPort) throws IOException {
    int port = FIRST_POD_PORT + pods;
    List<String> arguments =
        List.of(
            "agent",
            "-node=pod-" + pods++,
            "-bind=" + network.address(host) + ":" + port,
            "-rpc-addr=127.0.0.1:" + port,
            "-join=" + network.address(names.get(0)) + ":" + seedPort);
    OnHost pod = new OnHost();
    pod.start(
        network
            .on(host, SerfProgram.process(arguments))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
    return pod;
  }

  void signal(Collection<String> hosts, String signal) throws Exception {
    for (String host : hosts) {
      ours.get(host).signal(signal);
      serfs.get(host).signal(signal);
    }
  }

  /**
   * Causes a fault, repairs it, and waits until both clusters have recovered.
   *
   * @param patience the timeout of each wait, in seconds
   */
  Result hit(Fault fault, int patience) throws Exception {
    for (int i = 0; i < fault.rehearsals(); i++) {
      once(fault, patience);
      TimeUnit.SECONDS.sleep(REST_SECONDS);
    }
    return once(fault, patience);
  }

  private Result once(Fault fault, int patience) throws Exception {
    long begin = System.currentTimeMillis();
    fault.begin().on(this);
    Map<String, Map<String, String>> during = wanted(fault.sides(), fault.noticed());
    TimeUnit.SECONDS.sleep(fault.seconds());
    OptionalLong oursNoticed = agreed(ours, during, begin, 0);
    OptionalLong serfNoticed = agreed(serfs, during, begin, 0);
    long end = System.currentTimeMillis();
    fault.end().on(this);
    Map<String, Map<String, String>> all = wanted(List.of(List.copyOf(names)), false);
    OptionalLong oursBack = agreed(ours, all, end, patience);
    OptionalLong serfBack = agreed(serfs, all, end, patience);
    return new Result(
        fault,
        new Outcome(oursNoticed, oursBack, wrong(fault, ours, begin)),
        new Outcome(serfNoticed, serfBack, wrong(fault, serfs, begin)));
  }

  /** The member list of each vertx-gossip agent, for a message. */
  Map<String, Map<String, String>> views() {
    Map<String, Map<String, String>> views = new TreeMap<>();
    ours.forEach((name, agent) -> views.put(name, agent.timeline().states()));
    return views;
  }

  private Map<String, Map<String, String>> wanted(
      List<? extends Collection<String>> sides, boolean othersFailed) {
    Map<String, Map<String, String>> wanted = new TreeMap<>();
    for (Collection<String> side : sides) {
      Map<String, String> view = new TreeMap<>();
      for (String name : names) {
        if (side.contains(name)) {
          view.put(name, "alive");
        } else if (othersFailed) {
          view.put(name, "failed");
        }
      }
      side.forEach(name -> wanted.put(name, view));
    }
    return wanted;
  }

  /** The time from {@code start} until the last agent had the expected list and kept it. */
  private static OptionalLong agreed(
      Map<String, ? extends Watched> pool,
      Map<String, Map<String, String>> wanted,
      long start,
      int seconds)
      throws InterruptedException {
    long end = System.currentTimeMillis() + seconds * 1_000L;
    while (true) {
      OptionalLong last = OptionalLong.of(start);
      for (Map.Entry<String, Map<String, String>> each : wanted.entrySet()) {
        OptionalLong since = pool.get(each.getKey()).timeline().since(each.getValue());
        last =
            last.isEmpty() || since.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(last.getAsLong(), since.getAsLong()));
      }
      long now = System.currentTimeMillis();
      if (last.isPresent() && (seconds == 0 || now - last.getAsLong() >= STEADY_MILLIS)) {
        return OptionalLong.of(last.getAsLong() - start);
      }
      if (now >= end) {
        return OptionalLong.empty();
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** The members that were declared failed by an agent that stayed connected to them. */
  private static List<String> wrong(Fault fault, Map<String, ? extends Watched> pool, long begin) {
    List<String> wrong = new ArrayList<>();
    pool.forEach(
        (observer, agent) -> {
          for (Timeline.Failure failure : agent.timeline().failuresSince(begin)) {
            if (fault.together(observer, failure.member())) {
              wrong.add(
                  failure.member()
                      + " by "
                      + observer
                      + String.format(" after %.1f s", (failure.at() - begin) / 1000.0));
            }
          }
        });
    return wrong;
  }

  @Override
  public void close() throws IOException {
    for (GossipOnHost agent : ours.values()) {
      agent.close();
    }
    for (SerfOnHost agent : serfs.values()) {
      agent.close();
    }
    network.close();
  }
}
