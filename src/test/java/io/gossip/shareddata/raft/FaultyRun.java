package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.Linearizability.OPEN;
import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.Linearizability.Step;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Clients use maps, counters and locks on all nodes while messages are lost, processes pause or are
 * killed and restarted, clocks jump and the network is partitioned. One seed determines all of it.
 */
final class FaultyRun {
  private static final long MILLIS = 20_000;

  /** After the last fault everything has to work again in this time. */
  private static final long MENDED_MILLIS = 15_000;

  /** Where the nodes keep their data. */
  enum Mode {
    MEMORY,
    DURABLE,
    /** Disks that complete writes without flushing them: a rule that is broken on purpose. */
    UNFLUSHED
  }

  private final SimulatedNodes network;
  private final Map<String, SimulatedDisk> disks = new TreeMap<>();
  private final Random random;
  private final boolean readsAtLeader;
  private final int voters;
  private final Map<String, Node> byName = new TreeMap<>();
  private final Map<String, List<Step>> histories = new TreeMap<>();
  private final Map<String, Long> troubles = new TreeMap<>();
  private boolean restartAtNextAcknowledgment;
  private boolean over;
  private int values;
  private int open;

  /**
   * Creates a run without starting it.
   *
   * @param readsAtLeader reads from a node that considers itself the leader, without confirming
   *     that: a rule that is broken on purpose
   */
  FaultyRun(long seed, boolean readsAtLeader, Mode mode) {
    int size = 3 + (int) Math.floorMod(seed, 3L);
    this.voters = size == 5 && seed % 2 == 0 ? 5 : 3;
    this.network =
        new SimulatedNodes(
            seed, SimulatedNodes.settings(size / 2 + 1, voters, 2_000, Long.MAX_VALUE));
    this.random = network.random;
    network.computeMillis = seed % 4 == 0 ? 500 : 1;
    this.readsAtLeader = readsAtLeader;
    for (int i = 0; i < size; i++) {
      if (mode != Mode.MEMORY) {
        SimulatedDisk disk = new SimulatedDisk(network);
        disk.flushes = mode == Mode.DURABLE;
        disks.put("n" + i, disk);
      }
      startIfDown("n" + i);
    }
  }

  private void startIfDown(String name) {
    if (!byName.containsKey(name) || !byName.get(name).up) {
      byName.put(name, network.start(name, disks.get(name)));
    }
  }

  /** What went wrong; empty if nothing did. */
  String problem() {
    for (String name : byName.keySet()) {
      network.after(random.nextLong(500), () -> operate(name, false));
      network.after(random.nextLong(500), () -> operate(name, readsAtLeader));
    }
    network.after(1_000, this::harm);
    network.run(MILLIS);
    over = true;
    network.loss = 0;
    network.heal();
    if (!network.runUntil(MENDED_MILLIS, () -> open == 0)) {
      return open + " operations have not ended";
    }
    List.copyOf(byName.keySet()).forEach(this::startIfDown);
    for (Node node : byName.values()) {
      CompletableFuture<Outcome> last = node.consensus.ask(Operation.add("last", 1), MENDED_MILLIS);
      network.runUntil(MENDED_MILLIS, last::isDone);
      if (last.isCompletedExceptionally() || !last.isDone()) {
        return node.id + " cannot write after all is mended: " + last;
      }
    }
    if (byName.get("n0").consensus.status().group().group().succession() > 1) {
      return "the voters were given up";
    }
    readBack(byName.get("n0"));
    if (!network.runUntil(MENDED_MILLIS, () -> open == 0)) {
      return "the final reads have not ended";
    }
    for (Map.Entry<String, List<Step>> history : histories.entrySet()) {
      if (!Linearizability.explains("", history.getValue())) {
        return history.getKey()
            + " has answers that fit no order:\n"
            + history.getValue().stream().map(Step::toString).collect(Collectors.joining("\n"));
      }
    }
    return "";
  }

  /** Ends each history with a read, so that a lost write cannot go unnoticed. */
  private void readBack(Node node) {
    for (String key : List.of("k0", "k1", "k2")) {
      ask(
          node,
          Operation.of(Kind.GET, "m", Bytes.ofText(key)),
          key,
          before -> before,
          outcome -> before -> before.equals(text(outcome)) ? before : null,
          () -> {});
    }
    ask(
        node,
        of(Kind.COUNT, "c"),
        "counter",
        before -> before,
        outcome -> before -> outcome.number() == number(before) ? before : null,
        () -> {});
  }

  int operations() {
    return histories.values().stream().mapToInt(List::size).sum();
  }

  // Clients

  private static Operation of(Kind kind, String name) {
    return Operation.of(kind, name, Bytes.EMPTY);
  }

  private void operate(String name, boolean onlyReads) {
    Node node = byName.get(name);
    if (over || !node.up) {
      if (!over) {
        network.after(500, () -> operate(name, onlyReads));
      }
      return;
    }
    Runnable next = () -> network.after(20 + random.nextLong(800), () -> operate(name, onlyReads));
    switch (onlyReads ? 2 : random.nextInt(4)) {
      case 0 -> lock(node, next);
      case 1 -> count(node, next);
      default -> map(node, onlyReads, next);
    }
  }

  /** Records an operation when it ends. Without an outcome, it may still take effect later. */
  private void ask(
      Node node,
      Operation operation,
      String object,
      UnaryOperator<String> unknown,
      Function<Outcome, UnaryOperator<String>> answered,
      Runnable next) {
    long called = network.now();
    open++;
    CompletableFuture<Outcome> outcome =
        readsAtLeader && operation.kind().reads() && node.consensus.status().leads()
            ? CompletableFuture.completedFuture(node.consensus.status().state().look(operation))
            : node.consensus.ask(operation, 3_000);
    then(
        outcome,
        (value, problem) -> {
          open--;
          String what = node.id + " " + operation.kind() + " " + shown(operation);
          if (problem == null) {
            String gave = " = " + value.done() + " " + value.number() + " " + text(value);
            add(object, new Step(what + gave, called, network.now(), answered.apply(value)));
            if (restartAtNextAcknowledgment && !over && !operation.kind().reads()) {
              restartAtNextAcknowledgment = false;
              network.after(0, () -> network.up().forEach(this::restart));
            }
          } else if (!operation.kind().reads()) {
            add(object, new Step(what, called, OPEN, unknown));
          }
          next.run();
        });
  }

  private void add(String object, Step step) {
    histories.computeIfAbsent(object, first -> new ArrayList<>()).add(step);
  }

  private static String shown(Operation operation) {
    return operation.expected().text() + " " + operation.value().text();
  }

  private static String text(Outcome outcome) {
    return outcome.value() == null ? "" : outcome.value().text();
  }

  private void map(Node node, boolean onlyReads, Runnable next) {
    String key = "k" + random.nextInt(3);
    String value = "v" + ++values;
    String old = "v" + Math.max(1, values - 1 - random.nextInt(6));
    Kind kind =
        onlyReads
            ? Kind.GET
            : List.of(
                    Kind.GET, Kind.GET, Kind.PUT, Kind.PUT_IF_ABSENT, Kind.REPLACE_IF, Kind.REMOVE)
                .get(random.nextInt(6));
    Operation operation =
        Operation.of(kind, "m", Bytes.ofText(key))
            .with(Bytes.ofText(value))
            .expecting(Bytes.ofText(old));
    UnaryOperator<String> effect =
        switch (kind) {
          case PUT -> before -> value;
          case PUT_IF_ABSENT -> before -> before.isEmpty() ? value : before;
          case REPLACE_IF -> before -> before.equals(old) ? value : before;
          case REMOVE -> before -> "";
          default -> before -> before;
        };
    ask(
        node,
        operation,
        key,
        effect,
        outcome -> {
          String seen = kind == Kind.REPLACE_IF && outcome.done() ? old : text(outcome);
          return before -> before.equals(seen) || kind == Kind.PUT ? effect.apply(before) : null;
        },
        next);
  }

  private void count(Node node, Runnable next) {
    if (random.nextInt(4) == 0) {
      ask(
          node,
          Operation.countInEntry("windows", Bytes.ofText("w"), window(1), Long.MAX_VALUE),
          "window",
          before -> "" + (number(before) + 1),
          outcome ->
              before ->
                  window(number(before) + 1).equals(outcome.value())
                      ? "" + (number(before) + 1)
                      : null,
          next);
    } else if (random.nextBoolean()) {
      ask(
          node,
          Operation.add("c", 1),
          "counter",
          before -> "" + (number(before) + 1),
          outcome ->
              before -> outcome.number() == number(before) + 1 ? "" + outcome.number() : null,
          next);
    } else {
      ask(
          node,
          of(Kind.COUNT, "c"),
          "counter",
          before -> before,
          outcome -> before -> outcome.number() == number(before) ? before : null,
          next);
    }
  }

  private static Bytes window(long count) {
    return Bytes.ofHex("%016x".formatted(count));
  }

  private static long number(String state) {
    return state.isEmpty() ? 0 : Long.parseLong(state);
  }

  /** The state is the lock's holder and the highest fencing token so far. */
  private void lock(Node node, Runnable next) {
    long called = network.now();
    String who = node.id + " " + ++values;
    open++;
    then(
        node.consensus.lock("l", 500 + random.nextLong(2_000)),
        (held, problem) -> {
          if (problem != null) {
            open--;
            // It may have held the lock for a moment.
            add("lock", new Step(who + " lock", called, OPEN, before -> got(before, who, -1)));
            add("lock", new Step(who + " free", called, OPEN, before -> free(before, who)));
            next.run();
            return;
          }
          add(
              "lock",
              new Step(
                  who + " has it as " + held.fence(),
                  called,
                  network.now(),
                  before -> got(before, who, held.fence())));
          network.after(random.nextLong(400), () -> unlock(node, who, held, called, next));
        });
  }

  private void unlock(Node node, String who, Held held, long locked, Runnable next) {
    long called = network.now();
    if (!node.up) {
      add("lock", new Step(who + " died", locked, OPEN, before -> free(before, who)));
      open--;
      next.run();
      return;
    }
    then(
        node.consensus.unlock(held),
        (had, problem) -> {
          open--;
          long trouble = troubles.getOrDefault(node.id, -OPEN);
          if (problem != null || !had) {
            if (trouble < locked - 2 * SimulatedNodes.SILENT_MILLIS) {
              add("lock", new Step(who + " was robbed", called, network.now(), any -> null));
            }
            add("lock", new Step(who + " lost it", locked, OPEN, before -> free(before, who)));
          } else {
            add("lock", new Step(who + " frees it", called, network.now(), any -> free(any, who)));
          }
          next.run();
        });
  }

  private static String got(String before, String who, long fence) {
    long highest = before.isEmpty() ? 0 : Long.parseLong(before.substring(before.indexOf('|') + 1));
    boolean free = before.isEmpty() || before.startsWith("|");
    return free && (fence < 0 || fence > highest) ? who + "|" + Math.max(fence, highest) : null;
  }

  private static String free(String before, String who) {
    return before.startsWith(who + "|") ? before.substring(before.indexOf('|')) : null;
  }

  // Faults

  private void harm() {
    if (over) {
      return;
    }
    List<Node> up = network.up();
    if (up.isEmpty()) {
      network.after(500, this::harm);
      return;
    }
    Node one = up.get(random.nextInt(up.size()));
    switch (random.nextInt(disks.isEmpty() ? 7 : 11)) {
      case 0 -> network.loss = random.nextDouble() * 0.3;
      case 1 -> network.delay = 1 + random.nextLong(60);
      case 2 -> {
        trouble(one);
        one.pause(100 + random.nextLong(6_000));
      }
      case 3 -> {
        up.forEach(this::trouble);
        network.cut(up.stream().filter(node -> random.nextBoolean()).toList());
      }
      case 4 -> {
        up.forEach(this::trouble);
        network.heal();
      }
      case 5 -> one.clockAhead = random.nextLong(20_000) - 10_000;
      case 7 -> up.forEach(this::restart);
      case 8 -> up.stream().filter(node -> random.nextBoolean()).toList().forEach(this::restart);
      case 9 -> one.disk.maxLatency = 1 + random.nextLong(200);
      case 10 -> restartAtNextAcknowledgment = true;
      default -> {
        if (!disks.isEmpty() || mayDie()) {
          restart(one);
        }
      }
    }
    network.after(200 + random.nextLong(2_500), this::harm);
  }

  private void restart(Node node) {
    String name = node.id.substring(0, node.id.indexOf('@'));
    trouble(node);
    network.kill(node);
    network.after(random.nextLong(4_000), () -> startIfDown(name));
  }

  private void trouble(Node node) {
    troubles.put(node.id, network.now());
  }

  /**
   * Without disks, kills stay within the fault tolerance. Most voters must survive, and fewer than
   * expectNodes may be down: restarted together behind a partition, that many would create a second
   * group.
   */
  private boolean mayDie() {
    List<GroupView> views =
        network.up().stream().map(each -> each.consensus.status().group()).toList();
    GroupView view = views.get(0);
    List<String> up = network.up().stream().map(each -> each.id).toList();
    return view != null
        && views.stream().allMatch(view::equals)
        && view.voters().size() >= 3
        && byName.size() - up.size() < byName.size() / 2
        && network.up().stream()
            .allMatch(each -> up.containsAll(each.consensus.status().effectiveView().voterNodes()));
  }
}
