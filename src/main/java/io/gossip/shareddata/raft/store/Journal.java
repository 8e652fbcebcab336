package io.gossip.shareddata.raft.store;

import io.gossip.shareddata.raft.store.Disk.Change;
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
 * that arrives in the meantime joins the next transaction. A transaction that fails is a flush that
 * has not completed: output keeps waiting until {@link #retry} succeeds.
 */
final class Journal implements Executor {
  private static final int TRANSACTION_BYTES = 4 << 20;

  /** Background writes fill a transaction up to this size, which bounds the delay they add. */
  private static final int BACKGROUND_BYTES = 512 << 10;

  /** Changes that are written together. They are encoded only when their turn has come. */
  interface Unit extends Supplier<List<Change>> {}

  private record Output(long afterUnits, Runnable action) {}

  private record Transaction(List<Change> changes, int units) {}

  private record Failure(Transaction transaction, String error) {}

  private final FlushTimes times;
  private final Consumer<String> failed;
  private final Deque<Unit> queue = new ArrayDeque<>();
  private final Deque<Unit> background = new ArrayDeque<>();
  private final Deque<Output> held = new ArrayDeque<>();
  private @Nullable Disk disk;
  private Runnable afterBackground = () -> {};
  private long written; // Between transactions, exactly the queued units are not written.
  private long added;
  private long required;
  private boolean writing;
  private @Nullable Failure failure;
  private boolean retrying;

  /**
   * Creates a journal.
   *
   * @param disk {@code null} to store nothing and delay nothing
   * @param failed is told the error of each failed attempt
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

  boolean busy() {
    return writing;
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
    assert written + queue.size() == added : written + " of " + added;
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
    attempt(target, new Transaction(changes, units));
  }

  private void attempt(Disk target, Transaction transaction) {
    times.started();
    target.write(transaction.changes, error -> completed(transaction, error));
  }

  /** The error of the transaction that is waiting for a retry; {@code null} if there is none. */
  @Nullable String error() {
    return failure == null ? null : failure.error;
  }

  /** Repeats the transaction that has failed, if any. */
  void retry() {
    if (disk != null && failure != null && !retrying) {
      retrying = true;
      attempt(disk, failure.transaction);
    }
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

  private void completed(Transaction transaction, @Nullable String error) {
    times.completed();
    retrying = false;
    if (disk == null) {
      return;
    }
    if (error != null) {
      failure = new Failure(transaction, error);
      failed.accept(error);
      return;
    }
    failure = null;
    written += transaction.units;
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
