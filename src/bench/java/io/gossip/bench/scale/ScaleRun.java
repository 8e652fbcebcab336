package io.gossip.bench.scale;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.sim.Conditions;
import io.gossip.sim.Observer;
import io.gossip.sim.SimPeer;
import io.gossip.sim.Simulation;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/**
 * Simulates updates, crashes and the loss of a zone in one cluster. All times are virtual, so only
 * the heap depends on the JVM, and nothing on the speed of the machine.
 */
final class ScaleRun implements Observer {
  private static final int SAMPLES = 3;
  private static final int WARMUP_SECONDS = 12;
  private static final int IDLE_SECONDS = 10;
  private static final int REST_SECONDS = 5;
  private static final int LIMIT_SECONDS = 180;

  /** A zone loss takes about 1 GB at 1,000 members, and grows with the square of their number. */
  private static final int MAX_ZONE_LOSS = 2_000;

  interface Rows {
    void add(String row, double sample);
  }

  private final Simulation sim;
  private final Random random;
  private final Rows rows;
  private final Set<String> survivors = new LinkedHashSet<>();
  private MemberEventType awaited = MemberEventType.UPDATE;
  private long missingEvents;
  private long lastEventAt;
  private long falseFailures;
  private double peakBytes;

  ScaleRun(long seed, Rows rows) {
    this.sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    this.random = new Random(seed);
    this.rows = rows;
  }

  void run(int members) {
    long emptyHeap = usedHeap();
    sim.withoutHistory();
    sim.startFormed(members);
    sim.peers().forEach(peer -> survivors.add(peer.name()));
    sim.watch(this);
    // A peer takes up to 1 ms per member, and about 3 s more, to open its first connections.
    sim.runFor(Math.max(WARMUP_SECONDS * 1_000L, members + 4_000L));
    long before = sentBytes();
    sim.runFor(IDLE_SECONDS * 1_000L);
    rows.add(
        "Idle traffic per member, B/s", (sentBytes() - before) / (double) IDLE_SECONDS / members);
    rows.add("Heap per member, kB", (usedHeap() - emptyHeap) / 1_000.0 / members);
    for (String name : pick(SAMPLES)) {
      Runnable update = () -> sim.setTags(name, Map.of("version", "2"));
      rows.add("Update reaches all, ms", millisUntil(MemberEventType.UPDATE, members, update));
    }
    for (int i = 0; i < SAMPLES; i++) {
      rows.add("Killed process known to all, ms", millisToLose(1, true));
    }
    for (int i = 0; i < SAMPLES; i++) {
      rows.add("Silent process known to all, s", millisToLose(1, false) / 1_000);
    }
    if (members <= MAX_ZONE_LOSS) {
      rows.add("Lost zone known to all, s", millisToLose(members / 3, false) / 1_000);
      rows.add(
          "Peak traffic per member in that loss, kB/s", peakBytes / 1_000 / (members - SAMPLES));
    }
    rows.add("False failures", (double) falseFailures);
  }

  private double millisToLose(int count, boolean killed) {
    // The random part keeps the fault out of step with the probe interval.
    sim.runFor(REST_SECONDS * 1_000L + random.nextInt(1_000));
    List<String> lost = pick(count);
    lost.forEach(survivors::remove);
    Runnable fault = killed ? () -> lost.forEach(sim::crash) : () -> sim.partition(lost);
    return millisUntil(MemberEventType.FAILED, (long) count * survivors.size(), fault);
  }

  /** Returns the time from the cause until the survivors have published this many events. */
  private double millisUntil(MemberEventType type, long events, Runnable cause) {
    long start = sim.now();
    awaited = type;
    missingEvents = events;
    peakBytes = 0;
    cause.run();
    for (int second = 0; missingEvents > 0 && second < LIMIT_SECONDS; second++) {
      long before = sentBytes();
      sim.runFor(1_000);
      peakBytes = Math.max(peakBytes, (double) (sentBytes() - before));
    }
    if (missingEvents != 0) {
      throw new IllegalStateException(
          "expected " + events + " " + type.text() + " events, saw " + (events - missingEvents));
    }
    return (double) (lastEventAt - start);
  }

  @Override
  public void published(long now, SimPeer peer, MemberEvent event) {
    if (!survivors.contains(peer.name())) {
      return;
    }
    if (event.type() == MemberEventType.FAILED && survivors.contains(event.member().name())) {
      falseFailures++;
    } else if (event.type() == awaited) {
      missingEvents--;
      lastEventAt = now;
    }
  }

  private List<String> pick(int count) {
    List<String> names = new ArrayList<>(survivors);
    Collections.shuffle(names, random);
    return names.subList(0, count);
  }

  private long sentBytes() {
    return sim.traffic().bytes() + sim.traffic().headerBytes();
  }

  private static long usedHeap() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .map(MemoryPoolMXBean::getCollectionUsage)
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }
}
