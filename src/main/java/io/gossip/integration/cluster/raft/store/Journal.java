package io.gossip.integration.cluster.raft.store;

import io.gossip.integration.cluster.raft.store.Disk.Change;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes to the {@link Disk} in order and with group commit, and holds back output until the writes
 * that precede it are durable.
 *
 * <p>Raft expects a flush to block. Here it returns at once, and everything that the node sends or
 * answers afterwards waits in {@link #execute}. Other nodes cannot tell the difference, and input
 * that arrives in the meantime joins the next transaction.
 */
final class Journal implements Executor {
  private static final int TRANSACTION_BYTES = 4 << 20;

  /** Background writes fill a transaction up to this size, which bounds the delay they add. */
  private static final int BACKGROUND_BYTES = 512 << 10;

  /** Changes that are written together. They are encoded only when their turn has come. */
  interface Unit extends Supplier<List<Change>> {}

  private record Output(long afterUnits, Runnable action) {}

  private final FlushTimes times;
  private final Consumer<String> failed;
  private final Deque<Unit> queue = new ArrayDeque<>();
  private final Deque<Unit> background = new ArrayDeque<>();
  private final Deque<Output> held = new ArrayDeque<>();
  private @Nullable Disk disk;
  private Runnable afterBackground = () -> {};
  private long written;
  private long added;
  private long required;
  private boolean writing;

  /**
   * Creates a journal.
   *
   * @param disk {@code null} to store nothing and delay nothing
   * @param failed must stop the replica; its pending output is discarded
   */
  Journal(@Nullable Disk disk, FlushTimes times, Consumer<String> failed) {
    this.times = times;
    this.disk = disk;
    this.failed = failed;
  }

  /** Queues changes. A crash may leave any prefix of the units on disk. */
  void add(Unit unit) {
    if (disk != null) {
      queue.add(unit);
      added++;
    }
  }

  /** Makes all later output wait for the units that have been added so far. */
  void flush() {
    required = added;
    write();
  }

  void save(Change... changes) {
    add(() -> List.of(changes));
    flush();
  }

  /** Replaces the background work. No output waits for it. */
  void background(List<Unit> units, Runnable then) {
    background.clear();
    background.addAll(units);
    afterBackground = then;
    write();
  }

  boolean hasBackground() {
    return !background.isEmpty();
  }

  /** Runs the output as soon as all preceding flushes have completed. */
  @Override
  public void execute(Runnable output) {
    if (held.isEmpty() && written >= required) {
      output.run();
    } else {
      held.add(new Output(required, output));
    }
  }

  /** Stops writing, and discards the output that is still waiting. */
  void close() {
    disk = null;
    queue.clear();
    background.clear();
    held.clear();
    written = added;
  }

  private void write() {
    Disk target = disk;
    if (target == null || writing || (written >= required && background.isEmpty())) {
      return;
    }
    writing = true;
    List<Change> changes = new ArrayList<>();
    int queued = queue.size();
    long bytes = take(queue, changes, 0, TRANSACTION_BYTES);
    int units = queued - queue.size();
    if (!background.isEmpty()) {
      // At least one unit, so that a busy log cannot starve a snapshot.
      take(background, changes, Math.min(bytes, BACKGROUND_BYTES / 2), BACKGROUND_BYTES);
      if (background.isEmpty()) {
        afterBackground.run();
      }
    }
    times.started();
    target.write(changes, error -> completed(units, error));
  }

  private static long take(Deque<Unit> units, List<Change> changes, long used, int limit) {
    long bytes = used;
    while (!units.isEmpty() && bytes < limit) {
      for (Change change : units.remove().get()) {
        changes.add(change);
        bytes += change instanceof Disk.Put put ? put.value().length() : 0;
      }
    }
    return bytes;
  }

  private void completed(int units, @Nullable String error) {
    times.completed();
    if (disk == null) {
      return;
    }
    if (error != null) {
      // Output that stopping the replica produces must be discarded too.
      required = Long.MAX_VALUE;
      failed.accept(error);
      close();
      required = written;
      return;
    }
    written += units;
    try {
      while (!held.isEmpty() && held.element().afterUnits <= written) {
        held.remove().action.run();
      }
    } finally {
      writing = false;
      write();
    }
  }
}
