package io.gossip.bench;

import static io.gossip.bench.BenchGroup.await;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** One cluster of the membership comparison, and its measurements. It ends with its process. */
final class MembersCluster {
  /** The members whose heap, with that of the runtime, counts as the fixed overhead. */
  static final int FIRST_MEMBERS = 3;

  private static final Duration SPREAD_PATIENCE = Duration.ofSeconds(15);
  private static final Duration SPREAD_INTERVAL = Duration.ofMillis(500);
  private static final Duration SPREAD_BUDGET_PER_PAIR = Duration.ofSeconds(2);
  private static final Duration FAILURE_PATIENCE = Duration.ofSeconds(90);
  private static final int PAYLOAD_BYTES = 64;

  private record Victim(String name, ChildProcess process) {}

  private final BenchSetup setup;
  private final BenchGroup group;
  private final ChildProcesses children;
  private final Queue<Victim> victims = new ArrayDeque<>();
  private final SplittableRandom random = new SplittableRandom();
  private long fixedHeap;
  private int victimsAdded;

  /** Starts the first members. */
  MembersCluster(BenchSetup setup) throws Exception {
    this.setup = setup;
    children = new ChildProcesses(setup.child());
    group = new BenchGroup(setup.kind());
    growTo(FIRST_MEMBERS);
  }

  /** Measures the fixed overhead, and starts the other members. */
  void grow() throws Exception {
    fixedHeap = liveHeap();
    growTo(setup.peers());
  }

  private void growTo(int size) throws Exception {
    while (group.peers().size() < size) {
      group.start();
    }
    group.mustAgree(size, size);
  }

  /** Alternates metadata updates and broadcasts, each from a random member, while time allows. */
  void spread(int repeat, BenchReport report) throws Exception {
    long start = System.nanoTime();
    long budget = SPREAD_BUDGET_PER_PAIR.toNanos() * repeat;
    for (int i = 1; i <= repeat && System.nanoTime() - start < budget; i++) {
      update(i, report);
      broadcast(report);
    }
  }

  private void update(long version, BenchReport report) throws Exception {
    BenchPeer origin = anyMember();
    Spread spread = new Spread(origin.name(), setup.peers() - 1);
    follow(spread, spread.ofUpdate(version), () -> origin.update(version));
    spread.report(field(report, MembersRow.UPDATE_EACH), field(report, MembersRow.UPDATE));
  }

  private void broadcast(BenchReport report) throws Exception {
    byte[] bytes = new byte[PAYLOAD_BYTES];
    random.nextBytes(bytes);
    Bytes payload = Bytes.wrap(bytes);
    BenchPeer origin = anyMember();
    Spread spread = new Spread(origin.name(), setup.peers() - 1);
    follow(spread, spread.ofBroadcast(payload), () -> origin.broadcast(payload));
    spread.report(field(report, MembersRow.BROADCAST_EACH), field(report, MembersRow.BROADCAST));
  }

  private void follow(Spread spread, Sightings listener, Supplier<Future<Void>> send)
      throws Exception {
    group.listen(listener);
    await(send.get());
    spread.await(SPREAD_PATIENCE.toNanos());
    group.unlisten(listener);
    BenchGroup.settle(SPREAD_INTERVAL.minusNanos(System.nanoTime() - spread.startNanos()));
  }

  private BenchPeer anyMember() {
    List<BenchPeer> members = group.peers();
    return members.get(random.nextInt(members.size()));
  }

  /** Measures traffic and CPU time while nothing happens. */
  void idle(Duration window, BenchReport report) throws Exception {
    Traffic sentBefore = group.sent();
    BenchGroup.settle(Duration.ofSeconds(1)); // keeps the cost of that call out of the window
    ThreadUse before = ThreadUse.of(pid());
    BenchGroup.settle(window.minusSeconds(1));
    ThreadUse after = ThreadUse.of(pid());
    double sent = (double) group.sent().since(sentBefore).bytes();
    field(report, MembersRow.TRAFFIC).add(sent / setup.peers() / window.toSeconds());
    double memberSeconds = (double) setup.peers() * (window.toSeconds() - 1);
    field(report, MembersRow.CPU)
        .add(after.since(before, any -> true, ThreadUse.Use::cpuNanos) / 1e3 / memberSeconds);
    field(report, MembersRow.CPU_WITHOUT_COMPILER)
        .add(
            after.since(before, thread -> !thread.compiler(), ThreadUse.Use::cpuNanos)
                / 1e3
                / memberSeconds);
    field(report, MembersRow.WAKEUPS)
        .add(after.since(before, any -> true, ThreadUse.Use::runs) / memberSeconds);
  }

  void memory(BenchReport report) throws Exception {
    field(report, MembersRow.RESIDENT).add(new ProcessCost(pid()).rssKb() / 1024.0);
    long heap = liveHeap();
    field(report, MembersRow.HEAP).add(heap / 1024.0 / setup.peers());
    field(report, MembersRow.HEAP_GROWTH)
        .add((heap - fixedHeap) / 1024.0 / (setup.peers() - FIRST_MEMBERS));
  }

  private long pid() {
    return anyMember() instanceof MemberlistHost.Member go
        ? go.host().pid()
        : ProcessHandle.current().pid();
  }

  private long liveHeap() throws Exception {
    if (anyMember() instanceof MemberlistHost.Member go) {
      return await(go.host().liveHeap());
    }
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }

  /** Adds a member in a process of its own. */
  void addVictim() throws InterruptedException {
    String name = "victim-" + ++victimsAdded;
    victims.add(new Victim(name, children.startPeer(name, group)));
    int size = setup.peers() + victims.size();
    group.mustAgree(size, size);
  }

  /** Kills or suspends a victim, and waits until all members of this process report it. */
  void fail(MembersRow row, BenchReport report) throws Exception {
    Victim victim = victims.remove();
    Spread spread = new Spread(victim.name(), setup.peers());
    group.listen(
        new Sightings() {
          @Override
          public void died(String peer, String member) {
            if (member.equals(victim.name()) && !peer.startsWith("victim-")) {
              spread.reached(peer);
            }
          }
        });
    if (row == MembersRow.SILENT) {
      victim.process().pause();
    } else {
      victim.process().kill();
    }
    spread.await(FAILURE_PATIENCE.toNanos());
    spread.report(new Series(), field(report, row));
    victim.process().close();
    group.forget(victim.name());
  }

  static Series field(BenchReport report, MembersRow row) {
    return report.field(row.name());
  }
}
