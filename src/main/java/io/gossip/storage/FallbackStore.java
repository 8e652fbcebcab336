package io.gossip.storage;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerRow;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the data in memory while the store cannot be opened, and retries. Once the store opens, the
 * data is moved there and later writes go there directly.
 */
final class FallbackStore implements PeerStore {
  private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);
  private static final long MAX_PAUSE_MILLIS = 5_000;

  private final Vertx vertx;
  private final Supplier<Future<PeerStore>> opener;
  private final Function<Throwable, String> explanation;
  private volatile PeerStore current;
  private volatile String problem;
  private long pause;
  private boolean closed;
  private long refusals = 1;

  /** What the real store is known to contain. */
  private Batch there;

  /** The latest attempt to open the store. It never fails. */
  private Future<Void> trying = Future.succeededFuture();

  /** Completes when the data in memory has been moved, or the move has failed. */
  private Future<Void> moving = Future.succeededFuture();

  /**
   * Creates the store and schedules the first retry.
   *
   * @param problem why the real store could not be opened
   * @param pause milliseconds before the next attempt; doubled after each
   * @param opener opens the real store, or fails
   * @param explanation turns such a failure into a problem
   */
  FallbackStore(
      Vertx vertx,
      MemoryStore memory,
      String problem,
      long pause,
      Supplier<Future<PeerStore>> opener,
      Function<Throwable, String> explanation) {
    this.vertx = vertx;
    this.current = memory;
    this.there = memory.all().result();
    this.problem = problem;
    this.pause = pause;
    this.opener = opener;
    this.explanation = explanation;
    later(memory);
  }

  private void later(MemoryStore memory) {
    vertx.setTimer(
        pause,
        due -> {
          pause = Math.min(MAX_PAUSE_MILLIS, pause * 2);
          if (!closed) {
            trying = tried(memory);
          }
        });
  }

  private Future<Void> tried(MemoryStore memory) {
    return opener
        .get()
        .compose(real -> move(memory, real))
        .recover(refused -> refused(memory, refused));
  }

  private Future<Void> refused(MemoryStore memory, Throwable again) {
    refusals++;
    problem = explanation.apply(again);
    if (!closed) {
      later(memory);
    }
    return Future.succeededFuture();
  }

  /** Writes wait during the move, so that none is lost between the two stores. */
  private Future<Void> move(MemoryStore memory, PeerStore real) {
    Promise<Void> moved = Promise.promise();
    moving = moved.future();
    return real.identity()
        .compose(found -> memory.identity().compose(kept -> sameName(found, kept)))
        .compose(same -> memory.all())
        .compose(all -> real.history(all.events().size()).map(known -> without(known, all)))
        .compose(all -> real.write(withGone(all)).onSuccess(written -> there = all))
        .compose(written -> memory.audit().isEmpty() ? written() : real.keep(memory.audit()))
        .onSuccess(
            written -> {
              current = real;
              there = new Batch(Optional.empty(), List.of(), List.of());
              problem = "";
              LOG.info("The store is available; wrote the changes that were kept in memory");
            })
        .recover(refused -> real.close(0).transform((done, no) -> Future.failedFuture(refused)))
        .onComplete(ended -> moved.complete());
  }

  private static Future<Void> written() {
    return Future.succeededFuture();
  }

  /**
   * Omits the events that were loaded from the real store, which would otherwise be stored twice.
   */
  private static Batch without(List<MemberEvent> known, Batch all) {
    Set<String> ids = known.stream().map(FallbackStore::id).collect(Collectors.toSet());
    return new Batch(
        all.identity(),
        all.peers(),
        all.events().stream().filter(event -> !ids.contains(id(event))).toList(),
        all.state(),
        all.disagreements(),
        all.notes());
  }

  /** Adds deletions for what was removed in memory and is still in the real store. */
  private Batch withGone(Batch all) {
    Set<String> names = all.peers().stream().map(FallbackStore::name).collect(Collectors.toSet());
    Set<List<String>> keys =
        all.state().stream().map(FallbackStore::key).collect(Collectors.toSet());
    Stream<PeerRow> forgotten =
        there.peers().stream()
            .filter(row -> !names.contains(name(row)))
            .map(row -> new PeerRow(row.member(), row.at(), row.seen(), true));
    Stream<StateEntry> deleted =
        there.state().stream().filter(entry -> !keys.contains(key(entry))).map(StateEntry::deleted);
    return new Batch(
        all.identity(),
        Stream.concat(all.peers().stream(), forgotten).toList(),
        all.events(),
        Stream.concat(all.state().stream(), deleted).toList(),
        all.disagreements(),
        all.notes());
  }

  private static String name(PeerRow row) {
    return row.member().name();
  }

  private static List<String> key(StateEntry entry) {
    return List.of(entry.peer(), entry.key());
  }

  private static String id(MemberEvent event) {
    return event.run() + ":" + event.seq();
  }

  private Future<Void> sameName(Optional<Identity> found, Optional<Identity> kept) {
    if (found.map(Identity::name).equals(there.identity().map(Identity::name))) {
      // The peer may have replaced the name that it loaded from there.
      return Future.succeededFuture();
    }
    return found.isPresent() && kept.isPresent() && !found.get().name().equals(kept.get().name())
        ? Future.failedFuture(
            new IOException(
                "it belongs to "
                    + Printable.of(found.get().name())
                    + ", not to "
                    + Printable.of(kept.get().name())))
        : Future.succeededFuture();
  }

  @Override
  public String problem() {
    return problem.isEmpty() ? current.problem() : problem;
  }

  @Override
  public String notice() {
    return current.notice();
  }

  @Override
  public Future<Void> verify() {
    return current.verify();
  }

  @Override
  public long refusals() {
    return refusals;
  }

  @Override
  public Future<Optional<Identity>> identity() {
    return current.identity();
  }

  @Override
  public Future<List<Member>> peers() {
    return current.peers();
  }

  @Override
  public Future<Optional<Member>> peer(String name) {
    return current.peer(name);
  }

  @Override
  public Future<List<MemberEvent>> history(int limit) {
    return current.history(limit);
  }

  @Override
  public Future<List<MemberEvent>> history(String name, long until, int limit) {
    return current.history(name, until, limit);
  }

  @Override
  public Future<List<MemberEvent>> between(long from, long until, int limit) {
    return current.between(from, until, limit);
  }

  @Override
  public Future<List<StateEntry>> state() {
    return current.state();
  }

  @Override
  public Future<List<MemberEvent>> lastOfEach(long until) {
    return current.lastOfEach(until);
  }

  @Override
  public Future<List<MemberEvent>> failures(long from, long until, int limit) {
    return current.failures(from, until, limit);
  }

  @Override
  public Future<List<MemberEvent>> failures(String name, long until, int limit) {
    return current.failures(name, until, limit);
  }

  @Override
  public Future<HistoryStart> start() {
    return current.start();
  }

  @Override
  public Future<List<HistoryNote>> notesWithoutUserEvents(long from, long until, int limit) {
    return current.notesWithoutUserEvents(from, until, limit);
  }

  @Override
  public Future<List<HistoryNote>> notes(long from, long until, int limit) {
    return current.notes(from, until, limit);
  }

  @Override
  public Future<List<Disagreement>> disagreements(long from, long until, int limit) {
    return current.disagreements(from, until, limit);
  }

  @Override
  public Future<Void> write(Batch batch) {
    return moving.compose(moved -> current.write(batch));
  }

  @Override
  public Future<Void> keep(List<AuditEntry> entries) {
    return moving.compose(moved -> current.keep(entries));
  }

  @Override
  public Future<List<AuditEntry>> audit(long from, long until, int limit) {
    return current.audit(from, until, limit);
  }

  @Override
  public Future<Void> prune(long before, int maxEvents) {
    return moving.compose(moved -> current.prune(before, maxEvents));
  }

  /**
   * Makes a last attempt, because an operator who has freed disk space often restarts the peer at
   * once.
   */
  @Override
  public Future<Void> close(long now) {
    closed = true;
    Future<Void> last =
        trying.isComplete() && current instanceof MemoryStore memory ? tried(memory) : trying;
    return last.compose(tried -> current.close(now));
  }
}
