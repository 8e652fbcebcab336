package io.gossip.stack;

import io.gossip.member.MemberState;
import io.gossip.sim.Conditions;
import io.gossip.stack.Faults.Kind;
import java.util.ArrayList;
import java.util.List;

/** Accidents that turn the protections of keyed services against them. Each returns at its end. */
final class KeyedAccidents {
  /** The grace period of the shipped manifests. */
  static final long GRACE_MILLIS = 30_000;

  private final Accidents accidents;
  private final Cluster cluster;

  KeyedAccidents(Accidents accidents) {
    this.accidents = accidents;
    this.cluster = accidents.cluster();
  }

  /**
   * Plays one accident.
   *
   * @param mayKill whether a server may be killed while others are unreachable
   */
  void draw(boolean mayKill) {
    List<Machine> servers = cluster.shuffled(cluster.servers());
    long millis = cluster.random.nextLong(1_000, 20_000);
    List<Runnable> all = new ArrayList<>();
    all.add(this::slowTimers);
    if (servers.size() < cluster.machines.size()) {
      all.add(() -> withSilentClients(() -> cluster.time.run(10_000 + millis)));
    }
    if (servers.size() < cluster.machines.size() && !servers.isEmpty() && mayKill) {
      all.add(() -> stopWithSilentClients(servers.get(0), millis));
    }
    if (servers.size() > 1 && mayKill) {
      all.add(() -> stopInACut(servers.get(0), millis));
    }
    if (servers.size() > 2) {
      all.add(() -> missSuspicion(servers.get(0), servers.get(1)));
    }
    cluster.any(all).run();
  }

  /** Many keys wait for a slow remote service in a timer. */
  void slowTimers() {
    cluster.journal.note("slow timers");
    cluster.faults.begin(Kind.OVERLOAD, List.of()).endIn(20_000);
    cluster.running().stream()
        .filter(AppProcess::ready)
        .findFirst()
        .ifPresent(sender -> cluster.carts.startSlowTimers(sender, 30 * cluster.servers().size()));
    cluster.time.run(20_000);
  }

  /** The host of all members that only send loses its network. */
  void withSilentClients(Runnable meanwhile) {
    List<Machine> clients = cluster.machines.stream().filter(each -> !each.server).toList();
    cluster.journal.note("the clients go silent: " + clients);
    Faults.Fault fault = cluster.faults.begin(Kind.SILENT_CLIENTS, clients);
    Runnable repair = cluster.network.change((a, b) -> a.server != b.server, Conditions.CUT);
    meanwhile.run();
    repair.run();
    fault.endIn(0);
    cluster.journal.note("the clients return");
  }

  void stopWithSilentClients(Machine server, long afterMillis) {
    withSilentClients(() -> stop(server, afterMillis));
    cluster.time.run(5_000);
    cluster.start(server);
  }

  void stopInACut(Machine server, long afterMillis) {
    accidents.cut(List.of(server), afterMillis + GRACE_MILLIS);
    stop(server, afterMillis);
    cluster.time.run(1_000);
    cluster.start(server);
  }

  private void stop(Machine server, long afterMillis) {
    cluster.time.run(afterMillis);
    cluster.beginClose(server);
    cluster.time.run(GRACE_MILLIS);
    if (server.up()) {
      cluster.carts.oracle.graceEnded(server.process, GRACE_MILLIS);
      cluster.kill(server);
    }
  }

  /**
   * Two servers are cut off beyond their wait, and one stops, so the other cannot list what their
   * side has taken. Most keys are not used meanwhile.
   */
  void stopInALongCut(Machine stopped, Machine witness) {
    int keys = cluster.carts.keys;
    cluster.carts.keys = 1;
    accidents.cut(List.of(stopped, witness), 50_000 + GRACE_MILLIS);
    stop(stopped, 50_000);
    cluster.time.run(30_000);
    cluster.start(stopped);
    cluster.carts.keys = keys;
  }

  /**
   * A cut is interrupted while a server is suspect. The others answer its requests again, but no
   * datagram brings them its refutation, so they declare it failed just after an answer.
   */
  void failJustAfterAnAnswer(Machine server) {
    int pause = cluster.carts.pauseMillis;
    cluster.carts.pauseMillis = 20;
    Runnable repair = cluster.network.dropUdp((a, b) -> a.equals(server) || b.equals(server));
    accidents.cut(List.of(server), 3_000);
    String name = server.process.name();
    if (!cluster.await(
        10_000,
        () -> cluster.machines.stream().anyMatch(m -> m.peer.stateOf(name) == MemberState.DEAD))) {
      throw new AssertionError(name + " was not declared failed");
    }
    accidents.cut(List.of(server), 8_000);
    repair.run();
    cluster.time.run(8_000);
    cluster.carts.pauseMillis = pause;
    cluster.time.run(35_000);
  }

  /** A server is cut off, and another receives no datagrams until shortly before its failure. */
  void missSuspicion(Machine cut, Machine unaware) {
    int pause = cluster.carts.pauseMillis;
    cluster.carts.pauseMillis = 20; // An overlap lasts less than a second.
    accidents.cut(List.of(cut), 10_000);
    cluster.journal.note(unaware + " receives no datagrams for 4 s");
    cluster.faults.begin(Kind.LINKS, List.of()).endIn(4_000);
    cluster.time.after(
        4_000, cluster.network.change((a, b) -> b.equals(unaware), Conditions.LAN.withLoss(1)));
    cluster.time.run(10_000);
    cluster.carts.pauseMillis = pause;
  }
}
