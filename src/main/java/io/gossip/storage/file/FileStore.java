package io.gossip.storage.file;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.isolation.JsonFormat;
import io.gossip.isolation.Workers;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.FileGuard;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerStore;
import io.gossip.storage.store.SerialTasks;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps things in one file of JSON lines, for those who want no database: each batch is a line that
 * is on the disk before it counts. Everything is held in memory too.
 */
public final class FileStore implements PeerStore {
  /** Rows for which it is no use to write the file anew. */
  private static final int FEW_ROWS = 1_000;

  /** Events in a line of a file that is written anew: some hundred kilobytes. */
  private static final int EVENTS_OF_LINE = 500;

  private final Vertx vertx;
  private final LineFile file;
  private final FileGuard guard;
  private final MemoryStore memory;
  private final SerialTasks writes = new SerialTasks();

  /** Rows in the file, also those that later ones have replaced. */
  private long rows;

  /**
   * A store that holds what this file does. Blocks.
   *
   * @param file opened; closed with the store
   * @param owner released with the store
   * @param memory what the file says
   * @param rows how many it has
   */
  public FileStore(Vertx vertx, LineFile file, FileOwner owner, MemoryStore memory, long rows)
      throws IOException {
    this.vertx = vertx;
    this.file = file;
    this.memory = memory;
    this.rows = rows;
    this.guard = new FileGuard(file.path(), List.of(), owner, new Lines());
  }

  @Override
  public String problem() {
    return guard.problem();
  }

  @Override
  public String notice() {
    return guard.notice();
  }

  @Override
  public Future<Void> verify() {
    return writes.submit(() -> blocking(guard::restore));
  }

  @Override
  public Future<Optional<Identity>> identity() {
    return memory.identity();
  }

  @Override
  public Future<List<Member>> peers() {
    return memory.peers();
  }

  @Override
  public Future<Optional<Member>> peer(String name) {
    return memory.peer(name);
  }

  @Override
  public Future<List<MemberEvent>> history(int limit) {
    return memory.history(limit);
  }

  @Override
  public Future<List<MemberEvent>> between(long from, long until, int limit) {
    return memory.between(from, until, limit);
  }

  @Override
  public Future<List<MemberEvent>> history(String name, long until, int limit) {
    return memory.history(name, until, limit);
  }

  @Override
  public Future<List<StateEntry>> state() {
    return memory.state();
  }

  @Override
  public Future<List<MemberEvent>> lastOfEach(long until) {
    return memory.lastOfEach(until);
  }

  @Override
  public Future<List<MemberEvent>> failures(long from, long until, int limit) {
    return memory.failures(from, until, limit);
  }

  @Override
  public Future<List<MemberEvent>> failures(String name, long until, int limit) {
    return memory.failures(name, until, limit);
  }

  @Override
  public Future<HistoryStart> start() {
    return memory.start();
  }

  @Override
  public Future<List<HistoryNote>> notesWithoutUserEvents(long from, long until, int limit) {
    return memory.notesWithoutUserEvents(from, until, limit);
  }

  @Override
  public Future<List<HistoryNote>> notes(long from, long until, int limit) {
    return memory.notes(from, until, limit);
  }

  @Override
  public Future<List<Disagreement>> disagreements(long from, long until, int limit) {
    return memory.disagreements(from, until, limit);
  }

  @Override
  public Future<Void> write(Batch batch) {
    return writes.submit(
        () ->
            blocking(() -> append(JsonFormat.text(BatchJson.encode(batch))))
                .compose(
                    written -> {
                      rows += batch.rows();
                      return memory.write(batch);
                    }));
  }

  @Override
  public Future<Void> keep(List<AuditEntry> entries) {
    return writes.submit(
        () ->
            blocking(() -> append(JsonFormat.text(AuditJson.encode(entries))))
                .compose(
                    written -> {
                      rows += entries.size();
                      return memory.keep(entries);
                    }));
  }

  @Override
  public Future<List<AuditEntry>> audit(long from, long until, int limit) {
    return memory.audit(from, until, limit);
  }

  /**
   * The file is written anew when less than half of it still counts: that takes seconds. Only in
   * its turn, as the memory has nothing yet of what is being written.
   */
  @Override
  public Future<Void> prune(long before, int maxEvents) {
    return writes.submit(
        () ->
            memory
                .prune(before, maxEvents)
                .compose(pruned -> memory.all())
                .compose(
                    all ->
                        rows > Math.max(FEW_ROWS, 2L * (all.rows() + memory.audit().size()))
                            ? blocking(guard::rewrite)
                            : Future.succeededFuture()));
  }

  @Override
  public Future<Void> close(long now) {
    return writes.submit(
        () -> blocking(guard::restore).transform(restored -> blocking(guard::close)));
  }

  /** A restored file lacks the line, because the memory does not have it yet. */
  private void append(String line) throws IOException {
    guard.restore();
    do {
      file.append(line);
    } while (guard.restore());
  }

  /** Used on a worker during a turn, when nothing changes the memory. */
  private final class Lines implements FileGuard.Contents {
    private long copied;

    @Override
    public void copyTo(Path copy) throws IOException {
      Batch all = memory.all().result();
      List<AuditEntry> audit = memory.audit();
      file.writeTo(
          copy,
          Stream.concat(parts(all).map(BatchJson::encode), AuditJson.lines(audit))
              .map(JsonFormat::text));
      copied = (long) all.rows() + audit.size();
    }

    @Override
    public void unpin() throws IOException {
      file.unpin();
    }

    @Override
    public void reopen() throws IOException {
      rows = copied;
      file.reopen();
    }

    @Override
    public boolean overwritten() {
      return file.overwritten();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  /** All but the events first, and these in lines that are quickly read. */
  private static Stream<Batch> parts(Batch all) {
    List<MemberEvent> events = all.events();
    int first = Math.min(EVENTS_OF_LINE, events.size());
    Batch begin =
        new Batch(
            all.identity(),
            all.peers(),
            events.subList(0, first),
            all.state(),
            all.disagreements(),
            all.notes());
    return Stream.concat(
        Stream.of(begin),
        IntStream.iterate(first, at -> at < events.size(), at -> at + EVENTS_OF_LINE)
            .mapToObj(at -> events.subList(at, Math.min(at + EVENTS_OF_LINE, events.size())))
            .map(part -> new Batch(Optional.empty(), List.of(), part)));
  }

  /** Off the event loop. */
  private Future<Void> blocking(Step step) {
    Callable<Void> work =
        () -> {
          step.run();
          return null;
        };
    return Workers.STORE.run(vertx, work);
  }

  private interface Step {
    void run() throws IOException;
  }
}
