package io.gossip.storage;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.isolation.Workers;
import io.gossip.storage.file.AuditJson;
import io.gossip.storage.file.BatchJson;
import io.gossip.storage.file.FileStore;
import io.gossip.storage.file.LineFile;
import io.gossip.storage.store.Aside;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.StoredJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the store of JSON lines. Blocks. */
final class LineStoreOpener implements StoreOpener.Kind {
  private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);
  private static final String HEAD = "{\"format\":\"gossip-store\",\"version\":1}";

  private final Vertx vertx;
  private final StorageOptions options;
  private final Path path;

  LineStoreOpener(Vertx vertx, StorageOptions options, Path path) {
    this.vertx = vertx;
    this.options = options;
    this.path = path;
  }

  @Override
  public void checkOurs() throws IOException {
    LineFile.checkOurs(path, HEAD);
  }

  @Override
  public StoreOpener.Opened open(FileOwner owner) throws IOException {
    return open(owner, "");
  }

  private StoreOpener.Opened open(FileOwner owner, String setAside) throws IOException {
    LineFile file = LineFile.open(path, HEAD);
    try {
      MemoryStore memory =
          new MemoryStore(Optional.empty(), List.of(), options.getHistoryMaxEvents());
      Contents contents = new Contents(memory);
      file.read(contents);
      return new StoreOpener.Opened(
          new FileStore(vertx, file, owner, memory, contents.rows), setAside);
    } catch (Damaged e) {
      file.close();
      Path aside = Aside.set(path, List.of());
      String said =
          path
              + " "
              + e.getMessage()
              + "; renamed it to "
              + aside.getFileName()
              + " and created an empty store";
      LOG.warn(said);
      return open(owner, said);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public Future<MemoryStore> frozen() {
    Callable<MemoryStore> reading =
        () -> {
          MemoryStore memory = StoreOpener.memory(options, Optional.empty());
          LineFile.checkOurs(path, HEAD);
          LineFile.read(path, new Contents(memory));
          return memory;
        };
    return Workers.STORE.run(vertx, reading);
  }

  /** Puts each record into a store in memory. */
  private static final class Contents implements LineFile.Reader {
    private final MemoryStore memory;
    private long line = 2;
    long rows;

    Contents(MemoryStore memory) {
      this.memory = memory;
    }

    @Override
    public void read(String text) throws Damaged {
      try {
        JsonObject json = StoredJson.parse(text);
        Batch batch = BatchJson.decode(json);
        List<AuditEntry> audit = AuditJson.decode(json);
        rows += batch.rows() + audit.size();
        memory.write(batch);
        memory.keep(audit);
        line += text.lines().count();
      } catch (RuntimeException e) { // whatever a broken line makes the readers throw
        throw new Damaged("is corrupt at line " + line, e);
      }
    }
  }

  /** A line in the middle cannot be read. */
  private static final class Damaged extends IOException {
    private static final long serialVersionUID = 1L;

    Damaged(String message, RuntimeException cause) {
      super(message, cause);
    }
  }
}
