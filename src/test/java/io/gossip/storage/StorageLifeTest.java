package io.gossip.storage;

import static io.gossip.bus.SampleMembers.event;
import static io.gossip.bus.SampleMembers.plain;
import static io.gossip.storage.StorageRig.options;
import static io.gossip.storage.StorageRig.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Platform;
import io.gossip.Slow;
import io.gossip.assembly.AttachedPeer;
import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberCalls;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.PeerStatus;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.node.transport.PeerCalls;
import io.gossip.storage.store.FileOwner;
import io.gossip.storage.store.FileOwnerTest;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An aborted, refused or failed start leaves nothing locked, and releases no other store's lock.
 */
@Timeout(120)
@OnOldestVertx
class StorageLifeTest {
  @TempDir Path folder;

  /** Closes at once, after the lock is taken, and while the tables are being created. */
  @ParameterizedTest
  @CsvSource({"sqlite, ''", "sqlite, .lock", "sqlite, -wal", "file, ''", "file, .lock"})
  @Slow
  void anAbortedStartLeavesNothingLocked(String kind, String when) throws Exception {
    StorageOptions options = options(file()).setKind(kind);
    Vertx first = Vertx.vertx();
    Future<String> start = first.deployVerticle(new StorageVerticle(options));
    Path sign = folder.resolve("gossip.db" + when);
    while (!when.isEmpty() && !Files.exists(sign) && !start.isComplete()) {
      Thread.onSpinWait();
    }
    first.close().await(30, TimeUnit.SECONDS);
    try (StorageRig rig = new StorageRig()) {
      rig.deploy(options);
      assertEquals("", rig.open("a").problem());
    }
  }

  @Test
  @Slow
  void aSecondStartInTheSameProcessIsRefusedAndKeepsTheLockIntact() throws Exception {
    try (StorageRig rig = new StorageRig()) {
      rig.deploy(options(file()));
      Path alias =
          Platform.POSIX
              ? Files.createSymbolicLink(folder.resolve("link.db"), file())
              : folder.resolve("GOSSIP.DB");
      for (Path same :
          new Path[] {file(), folder.resolve("../" + folder.getFileName() + "/gossip.db"), alias}) {
        Exception refused =
            assertThrows(Exception.class, () -> rig.deploy(options(same).setAddress("other")));
        assertTrue(refused.getMessage().contains("in this process"), refused.getMessage());
      }
      assertTrue(FileOwnerTest.isOwned(file()), "for another process");
    }
  }

  @Test
  void aStartThatFailsAfterLockingReleasesTheLock() throws Exception {
    Files.createDirectory(folder.resolve("gossip.db-wal")); // the log cannot be created
    try (StorageRig rig = new StorageRig()) {
      String id = rig.deploy(options(file()).setBatchMillis(60_000));
      assertTrue(rig.open("a").problem().contains("cannot be opened"));
      FileOwner.of(file()).release();
      rig.undeploy(id);
    }
  }

  private record IdlePeer(MemberCalls calls) implements AttachedPeer {
    @Override
    public Future<Void> inStep() {
      return Future.succeededFuture();
    }

    @Override
    public Future<PeerStatus> status() {
      return Future.failedFuture("unused");
    }

    @Override
    public Future<Void> abort() {
      return Future.failedFuture("unused");
    }
  }

  /** All verticles then stop at once, while the peer announces its leave. */
  @Test
  void theLastEventsOfAPeerAreKeptWhenVertxCloses() throws Exception {
    try (StorageRig rig = new StorageRig()) {
      rig.deploy(options(file()));
      rig.open("me");
      Runnable ended =
          LocalMember.of(rig.vertx, Addresses.DEFAULT_PREFIX)
              .attach(new IdlePeer(new PeerCalls()))
              .orElseThrow();
      Deployable peer =
          new VerticleBase() {
            @Override
            public Future<?> stop() {
              // The leave takes longer than the store would need to stop.
              return vertx
                  .timer(200)
                  .andThen(
                      due -> {
                        for (int seq = 1; seq <= 2; seq++) {
                          rig.publish(
                              event(
                                  "r",
                                  seq,
                                  MemberEventType.LEAVE,
                                  plain("b" + seq, MemberState.LEFT, 1)));
                        }
                        ended.run();
                      });
            }
          };
      rig.vertx.deployVerticle(peer).await(20, TimeUnit.SECONDS);
    }
    assertEquals(List.of("b1", "b2"), rows(file(), "select name from events order by id"));
  }

  private Path file() {
    return folder.resolve("gossip.db");
  }
}
