package io.gossip.storage.file;

import io.gossip.bus.AuditEntry;
import io.gossip.bus.Disagreement;
import io.gossip.bus.HistoryNote;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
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
  private final FileOwner owner;
  private final MemoryStore memory;
  private Future<Void> writing = Future.succeededFuture();

  /** Rows in the file, also those that later ones have replaced. */
  private long rows;

  /**
   * A store that holds what this file does.
   *
   * @param file opened; closed with the store
   * @param owner released with the store
   * @param memory what the file says
   * @param rows how many it has
   */
  public FileStore(Vertx vertx, LineFile file, FileOwner owner, MemoryStore memory, long rows) {
    this.owner = owner;
    this.vertx = vertx;
    this.file = file;
    this.memory = memory;
    this.rows = rows;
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
  public Future<List<HistoryNote>> notes(long from, long until, int limit) {
    return memory.notes(from, until, limit);
  }

  @Override
  public Future<List<Disagreement>> disagreements(long from, long until, int limit) {
    return memory.disagreements(from, until, limit);
  }

  @Override
  public Future<Void> write(Batch batch) {
    return inTurn(
        () ->
            blocking(() -> file.append(BatchJson.encode(batch).encode()))
                .compose(
                    written -> {
                      rows += batch.rows();
                      return memory.write(batch);
                    }));
  }

  @Override
  public Future<Void> keep(List<AuditEntry> entries) {
    return inTurn(
        () ->
            blocking(() -> file.append(AuditJson.encode(entries).encode()))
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
    return inTurn(
        () ->
            memory
                .prune(before, maxEvents)
                .compose(pruned -> memory.all())
                .compose(
                    all ->
                        rows > Math.max(FEW_ROWS, 2L * (all.rows() + memory.audit().size()))
                            ? rewrite(all, memory.audit())
                            : Future.succeededFuture()));
  }

  @Override
  public Future<Void> close(long now) {
    return inTurn(
        () ->
            blocking(
                () -> {
                  file.close();
                  owner.release();
                }));
  }

  private Future<Void> rewrite(Batch all, List<AuditEntry> audit) {
    return blocking(
            () ->
                file.replace(
                    Stream.concat(parts(all).map(BatchJson::encode), AuditJson.lines(audit))
                        .map(JsonObject::encode)))
        .onSuccess(replaced -> rows = all.rows() + audit.size());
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

  /** One after the other. */
  private Future<Void> inTurn(Supplier<Future<Void>> work) {
    Future<Void> done = writing.transform((last, failed) -> work.get());
    writing = done;
    return done;
  }

  /** Off the event loop. */
  private Future<Void> blocking(Step step) {
    Callable<Void> work =
        () -> {
          step.run();
          return null;
        };
    return vertx.executeBlocking(work, false);
  }

  private interface Step {
    void run() throws IOException;
  }
}
