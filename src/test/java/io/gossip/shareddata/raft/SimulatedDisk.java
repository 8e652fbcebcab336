package io.gossip.shareddata.raft;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.store.Disk;
import io.gossip.sim.VirtualTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A disk with random latency. A power cut loses whatever has not been flushed. */
public final class SimulatedDisk implements Disk {
  private static final long CACHE_MILLIS = 1_000;

  /** The process that has opened the disk. */
  public interface User {
    boolean up();

    /** Runs a task in the process, unless it has ended by then. */
    void after(long millis, Runnable task);
  }

  private final VirtualTime time;
  private final Random random;
  private final Map<Table, NavigableMap<Long, Bytes>> tables = new EnumMap<>(Table.class);
  private final List<List<Change>> cached = new ArrayList<>();
  private User user;

  /** What has been set aside, oldest first. */
  public final List<SimulatedDisk> replaced = new ArrayList<>();

  /** If false, writes complete at once and reach the disk later. */
  boolean flushes = true;

  public boolean full;
  public boolean hangs;

  /** The share of the flushes that report an error, although their data may be on the disk. */
  public double failing;

  public long minLatency = 1;
  long maxLatency = 5;
  long transactions;
  long writtenBytes;

  SimulatedDisk(SimulatedNodes network) {
    this(network.time, network.random);
  }

  public SimulatedDisk(VirtualTime time, Random random) {
    this.time = time;
    this.random = random;
    for (Table table : Table.values()) {
      tables.put(table, new TreeMap<>());
    }
  }

  public void attach(User node) {
    user = node;
    cached.clear();
  }

  NavigableMap<Long, Bytes> table(Table table) {
    return tables.get(table);
  }

  /** Another disk with the rows that have been flushed so far. */
  public SimulatedDisk copy() {
    SimulatedDisk copy = new SimulatedDisk(time, random);
    tables.forEach((table, rows) -> copy.table(table).putAll(rows));
    return copy;
  }

  /** A copy of all rows. */
  List<Map<Long, Bytes>> contents() {
    return tables.values().stream().map(Map::copyOf).toList();
  }

  public long bytes() {
    return tables.values().stream()
        .flatMap(rows -> rows.values().stream())
        .mapToLong(Bytes::length)
        .sum();
  }

  @Override
  public void read(Table table, long first, long last, BiConsumer<Long, Bytes> rows) {
    if (first <= last) {
      table(table).subMap(first, true, last, true).forEach(rows);
    }
  }

  @Override
  public void write(List<Change> changes, Consumer<String> done) {
    User writer = user;
    if (hangs) {
      writer.after(100, () -> write(changes, done));
      return;
    }
    long latency = minLatency + random.nextLong(maxLatency);
    if (full) {
      writer.after(latency, () -> done.accept("the disk is full"));
      return;
    }
    transactions++;
    cached.add(changes);
    // A transaction can be durable although its process never learns of it.
    time.after(
        flushes ? random.nextLong(latency) : CACHE_MILLIS,
        () -> {
          if (writer.up()) {
            cached.remove(0).forEach(this::apply);
          }
        });
    boolean fails = failing > 0 && random.nextDouble() < failing;
    writer.after(latency, () -> done.accept(fails ? "input/output error" : null));
  }

  private void apply(Change change) {
    if (change instanceof SetAside) {
      replaced.add(copy());
      tables.values().forEach(Map::clear);
    } else if (change instanceof Put put) {
      writtenBytes += put.value().length();
      table(put.table()).put(put.key(), put.value());
    } else if (change instanceof Delete delete && delete.first() <= delete.last()) {
      table(delete.table()).subMap(delete.first(), true, delete.last(), true).clear();
    }
  }
}
