package io.gossip.storage;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.Platform;
import io.gossip.Seeds;
import io.gossip.harness.Processes;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerRow;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.util.LibraryLoaderUtil;

/** Kills a process while it writes and compacts its store, and checks what it leaves behind. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@NoRetry
public class KilledStoreIT {
  private static final int KILLS = Integer.getInteger("kills", 12);

  /** Enough outdated rows to make the file store compact itself after every write. */
  private static final int ROWS = 1_001;

  @TempDir private Path folder;

  /** Counts up in the store, and prints each number once it is written. */
  public static void main(String[] args) throws Exception {
    try {
      PeerStore store = open(Vertx.vertx(), args[0], Path.of(args[1])).store();
      List<PeerRow> rows =
          Collections.nCopies(ROWS, PeerStoreContract.row(PeerStoreContract.remembered("b")));
      for (long number = stored(store) + 1; !System.out.checkError(); number++) {
        await(store.write(new Batch(Optional.of(new Identity("a", number, "")), rows, List.of())));
        System.out.println(number);
        await(store.prune(0, 10));
      }
    } catch (Exception e) {
      System.out.println(e);
    }
    System.exit(1);
  }

  private static StoreOpener.Opened open(Vertx vertx, String kind, Path file) throws Exception {
    return await(new StoreOpener(vertx, StorageRig.options(file).setKind(kind)).open());
  }

  private static long stored(PeerStore store) throws Exception {
    return await(store.identity()).map(Identity::reserved).orElse(0L);
  }

  @Test
  void aKillDuringACompactionLosesNothing() throws Exception {
    Random random = new Random(Seeds.first());
    try (StorageRig rig = new StorageRig()) {
      for (int kill = 0; kill < KILLS; kill++) {
        String when = "seed " + Seeds.first() + ", kill " + kill;
        long acknowledged = killWhileWriting(StorageOptions.FILE, random.nextDouble());
        assertThat(Files.readAllLines(file())).as(when).hasSizeLessThan(6);

        StoreOpener.Opened opened = open(rig.vertx, StorageOptions.FILE, file());
        assertEquals("", opened.problem() + opened.setAside(), when);
        assertThat(stored(opened.store())).as(when).isBetween(acknowledged, acknowledged + 1);
        assertThat(await(opened.store().peers())).as(when).hasSize(1);
        await(opened.store().close(1));
      }
    }
  }

  @Test
  void copiesOfTheNativeLibraryDoNotAccumulate() throws Exception {
    for (int kill = 0; kill < 3; kill++) {
      killWhileWriting(StorageOptions.SQLITE, 0);
    }
    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(
              files.filter(file -> file.toString().endsWith(LibraryLoaderUtil.getNativeLibName())))
          .hasSize(Platform.POSIX ? 0 : 1);
    }
  }

  private Path file() {
    return folder.resolve("store");
  }

  /** Kills the process at this fraction of a cycle, and returns its last acknowledged number. */
  private long killWhileWriting(String kind, double fraction) throws Exception {
    Process child =
        Processes.start(
            ChildJvm.process(
                    "-Djava.io.tmpdir=" + folder,
                    "-cp",
                    ChildJvm.classPath(),
                    KilledStoreIT.class.getName(),
                    kind,
                    file().toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD));
    try (BufferedReader numbers = child.inputReader(StandardCharsets.UTF_8)) {
      long last = 0;
      long cycleNanos = 0;
      for (int i = 0; i < 8; i++) {
        long start = System.nanoTime();
        String line = numbers.readLine();
        assertNotNull(line, "the process has ended");
        last = Long.parseLong(line);
        cycleNanos = System.nanoTime() - start;
      }
      LockSupport.parkNanos((long) (fraction * cycleNanos));
      // Unlike the method of Process, this keeps the remaining output readable.
      child.toHandle().destroyForcibly();
      return numbers.lines().mapToLong(Long::parseLong).max().orElse(last);
    } finally {
      Processes.kill(child);
    }
  }
}
