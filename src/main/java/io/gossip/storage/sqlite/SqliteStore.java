package io.gossip.storage.sqlite;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.isolation.Workers;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.FileGuard;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerStore;
import io.gossip.storage.store.SerialTasks;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.SqlResult;
import io.vertx.sqlclient.Tuple;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The statements of the store in SQLite. The tables are those of the migrations. */
public final class SqliteStore implements PeerStore {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.storage.StorageVerticle");

  /** Events that one transaction deletes: some hundredths of a second. */
  private static final int PRUNE_STEP = 5_000;

  /** Of events that are deleted first: a start waits for this step and the next. */
  private static final int FIRST_PRUNE_STEP = 1_200;

  private static final String SAVE_IDENTITY =
      "insert into identity (one, name, reserved, signing_key, setup, opened_at)"
          + " values (1, ?, ?, ?, ?, unixepoch() * 1000)"
          + " on conflict (one) do update set reserved = max(reserved, excluded.reserved),"
          + " name = excluded.name, signing_key = coalesce("
          + "case when name = excluded.name then signing_key end, excluded.signing_key),"
          + " setup = excluded.setup, opened_at = excluded.opened_at";

  private static final String SAVE_PEER =
      "insert into peers (name, host, port, state, incarnation, tags, since, dialect, away,"
          + " version, first_seen, last_seen) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
          + " on conflict (name) do update set host = excluded.host, port = excluded.port,"
          + " state = excluded.state, incarnation = excluded.incarnation, tags = excluded.tags,"
          + " since = excluded.since, dialect = excluded.dialect, away = excluded.away,"
          + " version = excluded.version, last_seen = max(last_seen, excluded.last_seen)";

  // An event that is heard twice is the same event.
  private static final String SAVE_EVENT =
      "insert or ignore into events (run, seq, at, type, name, host, port, state, incarnation,"
          + " tags, since, self, dialect, away, version, alive, suspect, leaving, \"left\", failed,"
          + " reason, evidence) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
          + " ?, ?)";

  private static final String TOUCH =
      "update peers set last_seen = max(last_seen, ?)"
          + " where state in ('alive', 'suspect', 'leaving')";

  /**
   * Goes from name to name by the index and takes the newest of each there, so that it costs what
   * the members are and not what the history holds. Of the newest ones by time the last that was
   * heard counts: the clock may have been ahead for some of them. The baseline adds the members
   * whose events were deleted, for the moments that the history still covers.
   */
  public static final String LAST_OF_EACH =
      "with recursive names(name) as (select min(name) from events union all"
          + " select (select min(name) from events where name > names.name) from names"
          + " where names.name is not null),"
          + " kept as (select * from events where id in (select (select max(id) from"
          + " (select id from events where name = names.name and at <= ? order by at desc limit 50))"
          + " from names))"
          + " select 0 as part, * from baseline where name not in (select name from kept)"
          + " and (? >= (select max(at) from baseline) or ? >= (select min(at) - 1 from events))"
          + " union all select 1, * from kept order by part, id";

  /** The newest row stays, because it marks where the history begins. */
  private static final String TRIM_BASELINE =
      "delete from baseline where ? = 0 or (at < (select max(at) from baseline)"
          + " and (type = 'member-reap' or (not self and name not in (select name from peers)"
          + " and not exists (select 1 from events where events.name = baseline.name))))";

  private final Vertx vertx;
  private final SqliteWriter writer;
  private final SqliteReader reader;
  private final Optional<IntegrityCheck> check;
  private final Optional<FileGuard> guard;
  private final SerialTasks writes = new SerialTasks();
  private volatile boolean closing;

  /**
   * @param check of the file, which goes on meanwhile; ended with the store
   * @param guard closed with the store; empty for a store that is only read
   */
  public SqliteStore(
      Vertx vertx,
      DataSource writers,
      DataSource readers,
      Optional<IntegrityCheck> check,
      Optional<FileGuard> guard) {
    this.vertx = vertx;
    this.writer = new SqliteWriter(vertx, writers);
    this.reader = new SqliteReader(vertx, readers, this::verify);
    this.check = check;
    this.guard = guard;
  }

  @Override
  public String problem() {
    return guard
        .map(FileGuard::problem)
        .filter(problem -> !problem.isEmpty())
        .or(() -> check.map(IntegrityCheck::problem))
        .orElse("");
  }

  @Override
  public String notice() {
    return guard.map(FileGuard::notice).orElse("");
  }

  @Override
  public Future<Void> verify() {
    return closing ? Future.succeededFuture() : writes.submit(this::restore);
  }

  private Future<Void> restore() {
    return Workers.STORE
        .run(vertx, () -> guard.flatMap(FileGuard::change))
        .compose(change -> change.isEmpty() ? Future.succeededFuture() : rewrite());
  }

  /** No connection may combine the old files with the new ones. */
  private Future<Void> rewrite() {
    return reader
        .ended()
        .transform(ended -> writer.disconnect())
        .transform(renewed -> Workers.STORE.run(vertx, guard.orElseThrow()::restore))
        .mapEmpty();
  }

  @Override
  public Future<Optional<Identity>> identity() {
    return reader
        .read(
            "select * from identity",
            row ->
                new Identity(
                    row.text("name"),
                    row.number("reserved"),
                    row.later("signing_key"),
                    row.later("setup")))
        .map(found -> found.stream().findFirst());
  }

  @Override
  public Future<List<Member>> peers() {
    return reader.read("select * from peers order by name", MemberRows::peer);
  }

  @Override
  public Future<Optional<Member>> peer(String name) {
    return reader
        .read("select * from peers where name = ?", MemberRows::peer, name)
        .map(found -> found.stream().findFirst());
  }

  @Override
  public Future<List<MemberEvent>> history(int limit) {
    String newest = "select * from events order by id desc limit ?";
    return reader.read(newest, MemberRows::event, limit).map(SqliteStore::oldestFirst);
  }

  @Override
  public Future<List<MemberEvent>> history(String name, long until, int limit) {
    return reader
        .read(newest("name = ? and at <= ?"), MemberRows::event, name, until, limit)
        .map(SqliteStore::oldestFirst);
  }

  @Override
  public Future<List<MemberEvent>> between(long from, long until, int limit) {
    return reader
        .read(newest("at > ? and at <= ?"), MemberRows::event, from, until, limit)
        .map(SqliteStore::oldestFirst);
  }

  @Override
  public Future<List<MemberEvent>> lastOfEach(long until) {
    return reader.read(LAST_OF_EACH, MemberRows::event, until, until, until);
  }

  /**
   * The newest events of a condition, the newest first. They are found by an index on their time,
   * however many are kept, and then put in the order in which they were heard.
   */
  public static String newest(String condition) {
    return "select * from events where id in (select id from events where "
        + condition
        + " order by at desc limit ?) order by id desc";
  }

  private static <T> List<T> oldestFirst(List<T> newestFirst) {
    Collections.reverse(newestFirst);
    return newestFirst;
  }

  @Override
  public Future<List<StateEntry>> state() {
    return reader.read(StateRows.ALL, StateRows::entry);
  }

  @Override
  public Future<Void> write(Batch batch) {
    return transaction(connection -> write(connection, BatchRows.of(batch)));
  }

  @Override
  public Future<Void> keep(List<AuditEntry> entries) {
    List<Tuple> rows = entries.stream().map(AuditRows::tuple).toList();
    return transaction(
        connection ->
            run(connection, AuditRows.SAVE, rows)
                .compose(done -> run(connection, AuditRows.TRIM, List.of(Tuple.of(MAX_REFUSED)))));
  }

  @Override
  public Future<List<AuditEntry>> audit(long from, long until, int limit) {
    return reader
        .read(AuditRows.BETWEEN, AuditRows::entry, from, until, limit)
        .map(SqliteStore::oldestFirst);
  }

  @Override
  public Future<List<MemberEvent>> failures(long from, long until, int limit) {
    return reader.read(FailureRows.OF_PERIOD, MemberRows::event, from, until, limit);
  }

  @Override
  public Future<List<MemberEvent>> failures(String name, long until, int limit) {
    return reader.read(FailureRows.OF_MEMBER, MemberRows::event, name, until, limit);
  }

  @Override
  public Future<HistoryStart> start() {
    return reader
        .read(FailureRows.START, row -> new HistoryStart(row.number("at")))
        .map(rows -> rows.get(0));
  }

  @Override
  public Future<List<HistoryNote>> notesWithoutUserEvents(long from, long until, int limit) {
    return reader
        .read(NoteRows.WITHOUT_USER_EVENTS, NoteRows::note, from, until, limit)
        .map(SqliteStore::oldestFirst);
  }

  @Override
  public Future<List<HistoryNote>> notes(long from, long until, int limit) {
    return reader
        .read(NoteRows.BETWEEN, NoteRows::note, from, until, limit)
        .map(SqliteStore::oldestFirst);
  }

  @Override
  public Future<List<Disagreement>> disagreements(long from, long until, int limit) {
    return reader
        .read(DisagreementRows.BETWEEN, DisagreementRows::disagreement, from, until, limit)
        .map(SqliteStore::oldestFirst);
  }

  private static Future<Void> write(SqlConnection connection, BatchRows rows) {
    return run(connection, SAVE_IDENTITY, rows.identity())
        .compose(done -> run(connection, SAVE_PEER, rows.peers()))
        .compose(done -> run(connection, "delete from peers where name = ?", rows.forgotten()))
        .compose(done -> run(connection, SAVE_EVENT, rows.events()))
        .compose(done -> run(connection, StateRows.SAVE, rows.state()))
        .compose(done -> run(connection, StateRows.DELETE, rows.stateGone()))
        .compose(done -> run(connection, DisagreementRows.SAVE, rows.disagreements()))
        .compose(done -> run(connection, NoteRows.SAVE, rows.notes()));
  }

  /**
   * Deletes in steps, each a transaction of its own, so that millions of rows hold up neither a
   * start nor what is written meanwhile: done after the first step, the others follow, each larger
   * than the last one.
   */
  @Override
  public Future<Void> prune(long before, int maxEvents) {
    String longGone =
        "delete from peers where state in ('left', 'failed') and name in"
            + " (select name from peers order by last_seen desc limit -1 offset ?)";
    return pruneEvents(
        before,
        maxEvents,
        FIRST_PRUNE_STEP,
        connection ->
            run(connection, StateRows.PRUNE, List.of(Tuple.of(before)))
                .compose(done -> run(connection, NoteRows.TOO_OLD, List.of(Tuple.of(before))))
                .compose(done -> run(connection, NoteRows.TOO_MANY, List.of(Tuple.of(maxEvents))))
                .compose(done -> run(connection, AuditRows.TOO_OLD, List.of(Tuple.of(before))))
                .compose(done -> run(connection, AuditRows.TOO_MANY, List.of(Tuple.of(maxEvents))))
                .compose(
                    done ->
                        run(
                            connection,
                            AuditRows.TRIM,
                            List.of(Tuple.of(Math.min(MAX_REFUSED, maxEvents)))))
                .compose(
                    done -> run(connection, DisagreementRows.TOO_OLD, List.of(Tuple.of(before))))
                .compose(
                    done ->
                        run(connection, DisagreementRows.TOO_MANY, List.of(Tuple.of(maxEvents))))
                .compose(done -> run(connection, longGone, List.of(Tuple.of(MAX_PEERS)))));
  }

  /**
   * One step, and behind it the next.
   *
   * @param most how many events it deletes of those that are too old, and of those too many
   * @param first what the same transaction does before
   */
  private Future<Void> pruneEvents(
      long before, int maxEvents, int most, Function<SqlConnection, Future<Void>> first) {
    String tooOld =
        "delete from events where id in (select id from events where at < ? order by at limit ?)";
    // One bound: of two SQLite would use the first alone, and read all that is too much each time.
    String tooMany =
        "delete from events where id <= min((select max(id) from events) - ?,"
            + " (select min(id) from events) + ? - 1)";
    AtomicBoolean more = new AtomicBoolean();
    return transaction(
            connection ->
                first
                    .apply(connection)
                    .compose(done -> deleted(connection, tooOld, Tuple.of(before, most)))
                    .onSuccess(rows -> more.set(rows >= most))
                    .compose(rows -> deleted(connection, tooMany, Tuple.of(maxEvents, most)))
                    .onSuccess(rows -> more.set(more.get() || rows > 0))
                    .compose(rows -> run(connection, TRIM_BASELINE, List.of(Tuple.of(maxEvents)))))
        .onSuccess(
            done -> {
              if (more.get() && !closing) {
                int next = Math.min(PRUNE_STEP, 2 * most);
                pruneEvents(before, maxEvents, next, connection -> Future.succeededFuture())
                    .onFailure(
                        e ->
                            LOG.warn(
                                "Cannot delete old events from the store, will retry later: {}",
                                e.getMessage()));
              }
            });
  }

  private static Future<Integer> deleted(SqlConnection connection, String sql, Tuple values) {
    return connection.preparedQuery(sql).execute(values).map(SqlResult::rowCount);
  }

  @Override
  public Future<Void> close(long now) {
    closing = true;
    return transaction(connection -> run(connection, TOUCH, List.of(Tuple.of(now))))
        .transform((done, refused) -> close());
  }

  /** Closes without writing. The guard's connection goes last, and merges the log into the file. */
  public Future<Void> close() {
    return check
        .map(IntegrityCheck::cancel)
        .orElseGet(Future::succeededFuture)
        .compose(cancelled -> reader.ended())
        .transform((done, failed) -> writes.submit(writer::close))
        .transform((done, failed) -> guard.map(this::release).orElseGet(Future::succeededFuture));
  }

  private Future<Void> release(FileGuard held) {
    return Workers.STORE.run(
        vertx,
        () -> {
          held.close();
          return null;
        });
  }

  /**
   * Every write, one after the other: outside of a transaction the driver leaves the next statement
   * uncommitted. It counts only if the files are still in place afterwards.
   */
  private Future<Void> transaction(Function<SqlConnection, Future<Void>> work) {
    return writes.submit(
        () ->
            attempt(work)
                .recover(
                    failure ->
                        failure instanceof GuardedSource.Displaced
                            ? attempt(work)
                            : Future.failedFuture(failure))
                .compose(written -> restore()));
  }

  private Future<Void> attempt(Function<SqlConnection, Future<Void>> work) {
    return restore().compose(ready -> writer.transaction(work).recover(this::renewed));
  }

  /**
   * After some failures, a full disk among them, SQLite ends the transaction by itself. The driver
   * does not notice, and would write each later statement on its own and fail each commit: so no
   * connection is used on after a failure. To close it also rolls back whatever is left.
   */
  private <T> Future<T> renewed(Throwable refused) {
    return writer.disconnect().transform((closed, failed) -> Future.failedFuture(refused));
  }

  private static Future<Void> run(SqlConnection connection, String sql, List<Tuple> rows) {
    return rows.isEmpty()
        ? Future.succeededFuture()
        : connection.preparedQuery(sql).executeBatch(rows).mapEmpty();
  }
}
