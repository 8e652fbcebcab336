package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.cli.Console;
import io.gossip.harness.Processes;
import io.gossip.member.Bytes;
import io.gossip.node.GossipOptions;
import io.gossip.shareddata.replicated.Disks;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills a durable node while it writes, and uses the directory that it leaves. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@NoRetry
public class KilledNodeIT {
  private final List<Process> children = new ArrayList<>();

  @TempDir private Path folder;

  /** Adds entries without end, and prints their number at the start and after each write. */
  public static void main(String[] args) {
    GossipClusterOptions options =
        new GossipClusterOptions()
            .setGossip(new GossipOptions().setHost("127.0.0.1").setPort(0).setStorage(false))
            .setSharedData("disk")
            .setExpectNodes(1)
            .setDataDirectory(args[0]);
    try {
      Vertx vertx = Managers.start(new GossipClusterManager(options), new VertxOptions()).await();
      AsyncMap<Integer, byte[]> map = vertx.sharedData().<Integer, byte[]>getAsyncMap("m").await();
      for (int size = map.size().await(); !System.out.checkError(); size++) {
        System.out.println(size);
        map.put(size, new byte[5_000]).await();
      }
    } catch (RuntimeException e) {
      System.out.println(e.getMessage());
    }
    System.exit(1);
  }

  @AfterEach
  void killAll() throws InterruptedException {
    for (Process child : children) {
      // Unlike the method of Process, this keeps the remaining output readable.
      child.toHandle().destroyForcibly();
      child.waitFor();
    }
  }

  private Path directory() {
    return folder.resolve("data");
  }

  private BufferedReader start() throws Exception {
    Process child =
        Processes.start(
            ChildJvm.process(
                    "-Djava.io.tmpdir=" + folder,
                    "-cp",
                    ChildJvm.classPath(),
                    KilledNodeIT.class.getName(),
                    directory().toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD));
    children.add(child);
    return child.inputReader(StandardCharsets.UTF_8);
  }

  private static int nextSize(BufferedReader node) throws Exception {
    String line = node.readLine();
    assertNotNull(line, "the node has ended");
    return Integer.parseInt(line);
  }

  /** Returns the number of acknowledged entries. */
  private int killAfter(BufferedReader node, int writes) throws Exception {
    int size = 0;
    for (int i = 0; i < writes; i++) {
      size = nextSize(node);
    }
    killAll();
    return node.lines().mapToInt(Integer::parseInt).max().orElse(size);
  }

  private Console export(String... flags) {
    Stream<String> command =
        Stream.of(
            "snapshot",
            "export",
            folder.resolve("file").toString(),
            "--data-dir",
            directory().toString());
    return Console.run(Stream.concat(command, Stream.of(flags)).toArray(String[]::new));
  }

  @Test
  void everyAcknowledgedWriteIsExportedAndServedAfterAKill() throws Exception {
    int acknowledged = 0;
    for (int writes : List.of(1, 40, 300, 700)) {
      BufferedReader node = start();
      assertTrue(nextSize(node) >= acknowledged);
      String refusal = export().err();
      assertTrue(refusal.contains("it is in use"), refusal);
      acknowledged = killAfter(node, writes);

      Map<String, Bytes> left = Disks.files(directory());
      Console export = export("--json");
      assertEquals(0, export.exit(), export.err());
      assertTrue(new JsonObject(export.out()).getInteger("entries") >= acknowledged, export.out());
      assertEquals(left, Disks.files(directory()));
    }
  }

  @Test
  void aDamagedLogStopsTheNodeAndCanBeExportedInPart() throws Exception {
    killAfter(start(), 50);
    Path log = directory().resolve("raft.db-wal");
    byte[] content = Files.readAllBytes(log);
    content[300_000] ^= 1;
    Files.write(log, content);
    Map<String, Bytes> damaged = Disks.files(directory());

    String refusal = start().readLine();
    assertTrue(refusal.contains("raft.db-wal is damaged"), refusal);
    assertTrue(export().err().contains("Add --allow-damaged"));
    assertFalse(Files.exists(folder.resolve("file")));
    String report = export("--allow-damaged").out();
    assertTrue(report.matches("(?s)Exported \\d\\d map entries.*Warning: .*is damaged.*"), report);
    assertEquals(damaged, Disks.files(directory()));

    Files.delete(log);
    refusal = start().readLine();
    assertTrue(refusal.contains("flushed transactions"), refusal);
  }
}
