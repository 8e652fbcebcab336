package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NoRetry;
import io.gossip.client.GossipClient;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.node.GossipOptions;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a small file system, which a child process mounts in its own namespace. */
@NoRetry
public class FullDataDirectoryIT {
  @Test
  void aFullDiskIsReportedAndLosesNoAcknowledgedWrite(@TempDir Path folder) throws Exception {
    assumeTrue(
        InstalledProgram.succeeds("unshare", "-rm", "mount", "-t", "tmpfs", "tmpfs", "/mnt"),
        "needs user namespaces, unshare and mount");
    ProcessBuilder child =
        new ProcessBuilder(
            "unshare",
            "-rm",
            "sh",
            "-c",
            "mount -t tmpfs -o size=8m tmpfs \"$1\" && exec \"$2\" -cp \"$3\" \"$4\" \"$1\"",
            "sh",
            Files.createDirectory(folder.resolve("disk")).toString(),
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            System.getProperty("java.class.path"),
            FullDataDirectoryIT.class.getName());
    Processes.runChecked(child, 120);
  }

  public static void main(String[] args) {
    try {
      fillAndRestart(Path.of(args[0]));
      System.exit(0);
    } catch (Exception | AssertionError e) {
      System.out.println(e);
      System.exit(1);
    }
  }

  private static void fillAndRestart(Path disk) throws Exception {
    Path filler = Files.write(disk.resolve("filler"), new byte[6 << 20]);
    Vertx first = start(disk);
    AtomicInteger acknowledged = new AtomicInteger();
    AtomicBoolean filling = new AtomicBoolean(true);
    AsyncMap<Integer, byte[]> running =
        first.sharedData().<Integer, byte[]>getAsyncMap("m").await();
    Future<Void> filled = fill(running, acknowledged, filling);
    JsonObject stats =
        Waiting.until(
            first,
            60,
            () -> GossipClient.create(first).stats(),
            all -> all.containsKey("problems"));
    String problems = stats.getJsonArray("problems").encode();
    assertTrue(problems.contains("raft.db is full. The node tries again"), problems);

    // Once there is space, the write that found the disk full completes without a restart.
    filling.set(false);
    Files.delete(filler);
    filled.await();
    running.put(acknowledged.getAndIncrement(), new byte[20_000]).await();
    Waiting.until(
        first, 60, () -> GossipClient.create(first).stats(), all -> !all.containsKey("problems"));
    first.close().await();

    AsyncMap<Integer, byte[]> map =
        start(disk).sharedData().<Integer, byte[]>getAsyncMap("m").await();
    assertTrue(acknowledged.get() > 10, acknowledged + " writes");
    assertEquals(acknowledged.get(), map.size().await());
  }

  private static Future<Void> fill(
      AsyncMap<Integer, byte[]> map, AtomicInteger acknowledged, AtomicBoolean filling) {
    return map.put(acknowledged.get(), new byte[20_000])
        .onSuccess(done -> acknowledged.incrementAndGet())
        .compose(
            done -> filling.get() ? fill(map, acknowledged, filling) : Future.succeededFuture());
  }

  private static Vertx start(Path disk) {
    GossipClusterOptions options =
        new GossipClusterOptions()
            .setGossip(new GossipOptions().setHost("127.0.0.1").setPort(0).setStorage(false))
            .setSharedData("disk")
            .setExpectNodes(1)
            .setDataDirectory(disk.resolve("raft").toString());
    return Managers.start(new GossipClusterManager(options), new VertxOptions()).await();
  }
}
