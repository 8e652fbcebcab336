package io.gossip.storage;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.Slow;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerRow;
import io.gossip.storage.store.PeerStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
@EnabledOnOs(value = OS.WINDOWS, disabledReason = "only Windows keeps an open file at its path")
class PinnedStoreTest {
  private static final Identity LATER = new Identity("a", 5000, "");

  private final StorageRig rig = new StorageRig();
  @TempDir private Path folder;
  private PeerStore store;

  @AfterEach
  void close() throws Exception {
    try (rig) {
      await(store.close(1));
    }
  }

  private Path file() {
    return folder.resolve("a.db");
  }

  private void open(String kind) throws Exception {
    StorageOptions options = StorageRig.options(file()).setKind(kind);
    store = await(new StoreOpener(rig.vertx, options).open()).store();
  }

  private void assertThatAWriteSurvives(String kind) throws Exception {
    await(store.write(Batch.of(LATER)));
    assertEquals("", store.problem() + store.notice());
    await(store.close(1));
    open(kind);
    assertEquals(Optional.of(LATER), await(store.identity()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void noFileOfARunningStoreCanBeDeletedOrRenamed(String kind) throws Exception {
    open(kind);
    try (Stream<Path> found = Files.list(folder)) {
      List<Path> files = found.toList();
      assertThat(files).contains(file(), folder.resolve("a.db.lock"));
      for (Path each : files) {
        assertThrows(IOException.class, () -> Files.delete(each));
        assertThrows(IOException.class, () -> Files.move(each, folder.resolve("moved")));
      }
    }
    assertThatAWriteSurvives(kind);
  }

  /** A backup program or a virus scanner can have the file open at any time. */
  @Test
  void aReaderOnlyPostponesTheCompaction() throws Exception {
    open("file");
    List<PeerRow> rows =
        Collections.nCopies(2_000, PeerStoreContract.row(PeerStoreContract.remembered("b")));
    await(store.write(new Batch(Optional.empty(), rows, List.of())));
    long before = Files.size(file());
    Closeable reader = Files.newInputStream(file());
    try (reader) {
      assertThrows(IOException.class, () -> await(store.prune(0, 10)));
      assertThatAWriteSurvives("file");
    }
    await(store.prune(0, 10));
    assertThat(Files.size(file())).isLessThan(before / 100);
    assertEquals(Optional.of(LATER), await(store.identity()));
  }
}
