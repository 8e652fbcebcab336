package io.gossip.stack;

import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.stack.Copies.Write;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows the manual after accidents that may need a command, and checks what each one keeps. */
final class Operator {
  private static final long COMMAND_MILLIS = 20_000;

  /** A conflict, and then a lost quorum of the chosen data, need one command each. */
  private static final int MAX_COMMANDS = 3;

  private final Cluster cluster;
  private final WriteOracle oracle;

  Operator(Cluster cluster, WriteOracle oracle) {
    this.cluster = cluster;
    this.oracle = oracle;
  }

  /** Starts every machine with its directory, so that all data that remains is in use. */
  void startEverything() {
    cluster.dataId = 0;
    for (Machine machine : cluster.shuffled(cluster.machines)) {
      if (machine.directoryDropped && machine.up()) {
        // The running process may hold the only copy of other data.
        cluster.add(machine.zone, true).disk = machine.disk;
        machine.disk = null;
      }
      machine.directoryDropped = false;
    }
    cluster.shuffled(cluster.machines).stream().filter(each -> !each.up()).forEach(cluster::start);
  }

  /**
   * Brings the nodes to one set of data, and returns whether that took any action.
   *
   * @param kept the writes that still exist
   */
  boolean recover(List<Write> kept) {
    boolean acted = false;
    boolean chosen = false;
    for (int commands = 0; commands < MAX_COMMANDS; commands++) {
      Optional<AppProcess> reporter =
          cluster.running().stream()
              .filter(
                  each -> each.report.quorum().recoveryTarget().equals(Optional.of(each.name())))
              .findFirst();
      if (reporter.isEmpty()) {
        break;
      }
      acted = true;
      if (!removeDataId()) {
        chosen |= command(reporter.get());
      }
      cluster.time.run(COMMAND_MILLIS);
    }
    if (acted && !chosen) {
      // All directories are present, so the most advanced copy has every write.
      Set<String> served = oracle.served(cluster.running());
      kept.stream()
          .filter(write -> write.excuse == null && !served.isEmpty() && !served.contains(write.key))
          .forEach(write -> oracle.lost(write, "was given up by a recovery"));
    }
    return acted;
  }

  /** Returns whether the store had tokens that no node can know and no clock can exceed. */
  boolean resetTokensOfWrongClocks(List<AppProcess> majority) {
    Groups groups = cluster.groups;
    return cluster.carts.resetTokens(
        stored ->
            majority.stream()
                .allMatch(each -> groups.onlyClocksRelate(stored, groups.source(each))));
  }

  /** A node with the option refuses any other data, also that which the operator may choose. */
  private boolean removeDataId() {
    List<AppProcess> pinned =
        cluster.running().stream().filter(each -> each.node.options.getDataId() != 0).toList();
    for (AppProcess process : pinned) {
      cluster.close(process.machine);
      cluster.start(process.machine);
      cluster.await(10_000, process.machine.process::ready);
    }
    return !pinned.isEmpty();
  }

  /** Runs {@code gossip recover}, and returns whether it chose between sets of data. */
  private boolean command(AppProcess target) {
    JsonObject conflict =
        cluster.await(1_000, target.stats()).getJsonObject(SharedDataConflict.FIELD);
    if (conflict == null) {
      run(target, Optional.empty());
      return false;
    }
    // The command refuses data that no node has, and the operator then chooses again.
    for (SharedDataConflict.Data choice :
        cluster.shuffled(SharedDataConflict.ofJson(conflict).data())) {
      if (keep(target, choice) || !choice.nodes().isEmpty()) {
        break;
      }
    }
    return true;
  }

  /** Returns whether the command has succeeded. */
  private boolean keep(AppProcess target, SharedDataConflict.Data choice) {
    Set<String> largest =
        cluster.running().stream()
            .filter(each -> choice.nodes().contains(each.name()))
            .map(oracle::stored)
            .filter(keys -> keys.size() <= choice.size())
            .max(Comparator.comparingInt(Set::size))
            .orElse(Set.of());
    List<AppProcess> durable =
        cluster.running().stream().filter(each -> each.node.disk != null).toList();
    Set<String> onDisk = new HashSet<>();
    durable.forEach(each -> onDisk.addAll(oracle.stored(each)));
    boolean done = run(target, Optional.of(choice.id()));
    if (done) {
      cluster.time.run(COMMAND_MILLIS);
      Set<String> served = oracle.served(cluster.running());
      if (!served.isEmpty() && !served.containsAll(largest)) {
        cluster.journal.broken(Rule.WRITE_KEPT, "the chosen data " + choice + " is incomplete");
      }
      durable.forEach(each -> onDisk.removeAll(oracle.setAside(each)));
      if (!served.isEmpty() && !served.containsAll(onDisk)) {
        cluster.journal.broken(Rule.WRITE_KEPT, "data that was not chosen was not set aside");
      }
    }
    return done;
  }

  private boolean run(AppProcess target, Optional<String> keep) {
    cluster.journal.note(
        "gossip recover" + keep.map(" --keep "::concat).orElse("") + " on " + target);
    Future<?> command = target.node.recover(new RecoverRequest(keep));
    cluster.await(COMMAND_MILLIS, command);
    cluster.journal.note("the command ends: " + (command.succeeded() ? "done" : command.cause()));
    return command.succeeded();
  }
}
