package io.gossip.storage;

import io.gossip.isolation.Workers;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.FileTaken;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.NotOurs;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the store that the options name, or one that stands in until that can be opened. */
final class StoreOpener {
  private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);
  private static final int MAX_EVENTS_IN_MEMORY = 10_000;

  private final Vertx vertx;
  private final StorageOptions options;
  private final AtomicBoolean restricted = new AtomicBoolean();

  /**
   * An open store.
   *
   * @param setAside what was wrong with the file that was there before; empty if nothing was
   */
  record Opened(PeerStore store, String setAside) {
    /** Why it is not the one that was asked for; empty if it is. */
    String problem() {
      return store.problem();
    }
  }

  /** How a kind of store is kept in a file. */
  interface Kind {
    /** Only looks: throws {@link NotOurs} if the file is somebody else's. Blocks. */
    void checkOurs() throws Exception;

    /** Opens it for its owner, who is released with the store. Blocks. */
    Opened open(FileOwner owner) throws Exception;

    /** What can be read of it without changing anything. */
    Future<MemoryStore> frozen();
  }

  StoreOpener(Vertx vertx, StorageOptions options) {
    this.vertx = vertx;
    this.options = options;
  }

  /**
   * Fails only if the file is not ours, if another peer owns it, or if a library is missing; after
   * a failure nothing is locked.
   */
  Future<Opened> open() {
    if (options.getKind().equals(StorageOptions.MEMORY)) {
      return Future.succeededFuture(new Opened(memory(), ""));
    }
    Path file = Path.of(options.getFile()).toAbsolutePath().normalize();
    Kind kind = kind(file);
    return open(file, kind)
        .onSuccess(opened -> LOG.info("Storing members and their history in {}", file))
        .recover(
            refused ->
                isFinal(refused) ? Future.failedFuture(refused) : instead(file, kind, refused));
  }

  private Kind kind(Path file) {
    return options.getKind().equals(StorageOptions.FILE)
        ? new LineStoreOpener(vertx, options, file)
        : new DatabaseOpener(vertx, options, file);
  }

  private Future<Opened> open(Path file, Kind kind) {
    return Workers.STORE.run(
        vertx,
        () -> {
          try {
            kind.checkOurs(); // before anything is written beside it
            if (restricted.compareAndSet(false, true)) { // Retries must not repeat the warnings.
              StorePermissions.restrict(file);
            }
            Files.createDirectories(file.getParent());
            return owned(kind, FileOwner.of(file));
          } catch (NoClassDefFoundError missing) {
            throw RequiredLibraries.of(missing);
          }
        });
  }

  private static Opened owned(Kind kind, FileOwner owner) throws Exception {
    try {
      kind.checkOurs(); // it may have come since
      return kind.open(owner);
    } catch (Throwable e) {
      owner.release();
      throw e;
    }
  }

  /** Whether to try again would be no use: somebody has to change something first. */
  private static boolean isFinal(Throwable refused) {
    return refused instanceof FileTaken
        || refused instanceof NotOurs
        || refused instanceof IllegalStateException;
  }

  /** Remembers what can still be read, so that the peer finds its group all the same. */
  private Future<Opened> instead(Path file, Kind kind, Throwable refused) {
    String problem = problem(file, refused);
    LOG.warn(problem);
    return kind.frozen()
        .otherwise(unread -> memory())
        .map(
            memory ->
                new Opened(
                    new FallbackStore(
                        vertx,
                        memory,
                        problem,
                        options.getBatchMillis(),
                        () -> open(file, kind).map(Opened::store),
                        again -> problem(file, again)),
                    ""));
  }

  private static String problem(Path file, Throwable refused) {
    return file + " cannot be opened, so changes are kept in memory only: " + reason(refused);
  }

  /** Of a driver's failure the first cause says more, such as what keeps its library away. */
  private static String reason(Throwable refused) {
    Throwable first = refused;
    while (!(first instanceof IOException) && first.getCause() != null) {
      first = first.getCause();
    }
    // The messages of the subclasses are mere names of files.
    boolean bare = first instanceof IOException && first.getClass() != IOException.class;
    String text = bare || first.getMessage() == null ? first.toString() : first.getMessage();
    return text.strip().lines().findFirst().orElse("");
  }

  private MemoryStore memory() {
    return memory(options, Optional.empty());
  }

  static MemoryStore memory(StorageOptions options, Optional<Identity> identity) {
    return new MemoryStore(
        identity, List.of(), Math.min(MAX_EVENTS_IN_MEMORY, options.getHistoryMaxEvents()));
  }
}
