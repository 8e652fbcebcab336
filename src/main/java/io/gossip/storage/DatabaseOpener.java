package io.gossip.storage;

import io.gossip.storage.sqlite.IntegrityCheck;
import io.gossip.storage.sqlite.SqliteFile;
import io.gossip.storage.sqlite.SqliteLibrary;
import io.gossip.storage.sqlite.SqliteStore;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.FileGuard;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerRow;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Opens the SQLite store. Only this class refers to its libraries, so other stores work without
 * them.
 */
final class DatabaseOpener implements StoreOpener.Kind {
  private final Vertx vertx;
  private final StorageOptions options;
  private final Path path;
  private final SqliteFile file;

  DatabaseOpener(Vertx vertx, StorageOptions options, Path path) {
    this.vertx = vertx;
    this.options = options;
    this.path = path;
    this.file = new SqliteFile(path);
  }

  @Override
  public void checkOurs() throws IOException, SQLException {
    SqliteLibrary.load(Objects.requireNonNullElse(path.getParent(), path));
    file.checkOurs();
  }

  @Override
  public StoreOpener.Opened open(FileOwner owner) throws IOException, SQLException {
    String setAside = file.prepare();
    Optional<IntegrityCheck> check = file.laterCheck();
    FileGuard guard = file.guard(owner);
    check.ifPresent(later -> later.start(vertx));
    return new StoreOpener.Opened(
        new SqliteStore(
            vertx,
            file.guarded(file.writer(), guard),
            file.guarded(file.reader(), guard),
            check,
            Optional.of(guard)),
        setAside);
  }

  @Override
  public Future<MemoryStore> frozen() {
    if (!SqliteLibrary.loaded() || !Files.isRegularFile(path)) {
      return Future.succeededFuture(StoreOpener.memory(options, Optional.empty()));
    }
    SqliteStore frozen =
        new SqliteStore(vertx, file.frozen(), file.frozen(), Optional.empty(), Optional.empty());
    return frozen
        .identity()
        .compose(identity -> remembered(frozen, StoreOpener.memory(options, identity)))
        .eventually(frozen::close);
  }

  private static Future<MemoryStore> remembered(SqliteStore frozen, MemoryStore memory) {
    return frozen
        .peers()
        .map(peers -> peers.stream().map(peer -> new PeerRow(peer, 0, 0, false)).toList())
        .compose(rows -> memory.write(new Batch(Optional.empty(), rows, List.of())))
        .compose(done -> frozen.state())
        .compose(state -> memory.write(new Batch(Optional.empty(), List.of(), List.of(), state)))
        .transform((written, unread) -> Future.succeededFuture(memory));
  }
}
