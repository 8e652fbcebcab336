package io.gossip.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import io.gossip.Slow;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fills members with the default limits, a heap of 128 MB and G1. They exit if it runs out. */
@Slow
@Timeout(600)
class SmallHeapTest {
  private static final int HEAP_MIB = 128;
  private static final long LIMIT = (HEAP_MIB << 20) / 2;
  private static final int ENDLESS = 10_000_000;

  private final Managers managers = new Managers();
  private final ProcessCluster<ChildProcess> cluster =
      new ProcessCluster<>(new Poll(Duration.ofSeconds(90), 100));

  @TempDir private Path folder;

  /** The commands of {@link FillingNode} that fill the data, use it when full, and empty it. */
  private record Filling(String fill, String use, String empty, int bytes, int window) {}

  @AfterEach
  void stop() throws InterruptedException {
    cluster.kill(cluster.all());
  }

  @Test
  void everyKindOfDataEndsInARefusalAndTheMembersContinue() throws Exception {
    for (int i = 0; i < 3; i++) {
      start(managers.options().setExpectNodes(3));
    }
    ChildProcess caller = cluster.all().getLast();
    cluster.await("a quorum", () -> failure(caller, "lock", 1, 1, 1).isEmpty());

    for (Filling filling :
        List.of(
            new Filling("values", "values", "remove", 600_000, 8),
            new Filling("values", "values", "remove", 360_000, 8),
            new Filling("values", "values", "remove", 100_000, 8),
            new Filling("counters", "counters", "reset", 100, 256),
            new Filling("counters", "counters", "reset", 1_000, 256),
            new Filling("maps", "maps", "clearMaps", 4_000, 256),
            new Filling("keys", "keys", "removeKeys", 4_000, 256))) {
      int made = fill(caller, filling);
      int stored = made - 2 * filling.window;
      succeeds(caller, filling.use, Math.min(stored, 5_000), filling.window, filling.bytes);
      for (ChildProcess member : cluster.all()) {
        succeeds(member, "lock", 1, 1, 1);
      }
      succeeds(caller, filling.empty, made, 256, filling.bytes);
      cluster.await("empty data after " + filling, () -> bytes(caller) == 0);
    }

    for (String call : List.of("get", "keys", "expect", "maps", "counters", "lock")) {
      assertThat(failure(caller, call, 1, 1, 9 << 20))
          .as(call)
          .startsWith("java.lang.IllegalArgumentException");
    }

    // The largest value that this heap allows, on full members
    int largest = (HEAP_MIB << 20) / 32 - 1;
    assertThat(failure(caller, "values", 1, 1, largest + 1)).contains("maxValueBytes");
    int stored = repeat(caller, "values", ENDLESS, 1, largest).getInteger("succeeded");
    assertThat(stored).isGreaterThan(5);
    for (int round = 0; round < 5; round++) {
      succeeds(caller, "values", stored, 2, largest);
    }
    succeeds(caller, "remove", stored, 2, 0);

    fill(caller, new Filling("locks", "", "", 20, 256));
    JsonObject stats = stats(caller);
    assertThat(stats.getJsonObject("gauges").getLong("voting.locks")).isGreaterThan(40_000);
    assertThat(stats.getJsonObject("voting").getJsonArray("locks")).hasSize(100);
    succeeds(caller, "release", 1_000, 256, 0);
    succeeds(caller, "lock", 1, 1, 1);
    cluster.checkRunning();
  }

  @Test
  void aMillionWindowsLeaveTheHeapFlatAndTooManyOpenOnesAreRefused() throws Exception {
    for (int i = 0; i < 3; i++) {
      start(managers.options().setExpectNodes(3));
    }
    ChildProcess caller = cluster.all().getLast();
    cluster.await("a quorum", () -> failure(caller, "lock", 1, 1, 1).isEmpty());

    for (int quarter = 1; quarter <= 4; quarter++) {
      succeeds(caller, "windows", 250_000, 256, 20);
      cluster.await("the end of all windows", () -> bytes(caller) == 0);
      for (ChildProcess member : cluster.all()) {
        long heap = member.call(60, "heap").getLong("result");
        ProcessCluster.log("%d windows: %d MiB on %s", quarter * 250_000, heap >> 20, member);
        // Apart from what a member needs, the latest snapshot can hold the windows of one second.
        assertThat(heap).as("heap of %s", member).isLessThan(32 << 20);
      }
    }

    fill(caller, new Filling("longWindows", "", "", 20, 256));
    succeeds(caller, "longWindows", 10_000, 256, 20);
  }

  @Test
  void aFullDirectoryOpensAgainWithALowerLimit() throws Exception {
    GossipClusterOptions options =
        managers.options().setSharedData("disk").setDataDirectory(folder.resolve("d").toString());
    ChildProcess first = start(options);
    int made = fill(first, new Filling("counters", "", "", 1_000, 256));
    first.kill();

    ChildProcess second = start(options.setMaxDataBytes(1 << 20));
    cluster.await(
        "the stored counters", () -> failure(second, "counters", 1_000, 256, 1_000).isEmpty());
    assertThat(failure(second, "counters", 1, 1, 1)).contains("maxDataBytes");
    succeeds(second, "reset", made, 256, 1_000);
    succeeds(second, "counters", 1, 1, 1);
  }

  private ChildProcess start(GossipClusterOptions options) throws IOException {
    String name = "member-" + cluster.all().size();
    ChildProcess member = cluster.add(new ChildProcess(name, folder.resolve(name + ".log"), ""));
    member.start(
        ChildProcess.java(
            HEAP_MIB,
            ChildJvm.classPath(),
            "-XX:-UseSerialGC",
            "-XX:+UseG1GC",
            FillingNode.class.getName(),
            options.toJson().encode()),
        System.out::println);
    return member;
  }

  /**
   * Returns the number of calls. The heap must not exceed the count by more than a member needs.
   */
  private int fill(ChildProcess caller, Filling filling) throws IOException {
    JsonObject result = repeat(caller, filling.fill, ENDLESS, filling.window, filling.bytes);
    assertThat(result.getString("failure"))
        .as("%s", filling)
        .startsWith("java.util.concurrent.RejectedExecutionException")
        .contains("maxDataBytes");
    long share = filling.fill.equals("longWindows") ? LIMIT / 4 : LIMIT;
    assertThat(bytes(caller)).as("%s", filling).isBetween(share * 9 / 10, share * 101 / 100);
    for (ChildProcess member : cluster.running()) {
      long heap = member.call(60, "heap").getLong("result");
      ProcessCluster.log(
          "%s: %s, %d MiB in use on %s", filling, result.getValue("succeeded"), heap >> 20, member);
      assertThat(heap).as("heap of %s after %s", member, filling).isLessThan(share + (24 << 20));
    }
    return result.getInteger("made");
  }

  private static void succeeds(ChildProcess member, String call, int count, int window, int bytes)
      throws IOException {
    assertThat(failure(member, call, count, window, bytes))
        .as("%s of %d bytes", call, bytes)
        .isEmpty();
  }

  private static String failure(ChildProcess member, String call, int count, int window, int bytes)
      throws IOException {
    return repeat(member, call, count, window, bytes).getString("failure");
  }

  private static JsonObject repeat(
      ChildProcess member, String call, int count, int window, int bytes) throws IOException {
    return member.call(240, call, count, window, bytes).getJsonObject("result");
  }

  private static long bytes(ChildProcess member) throws IOException {
    return stats(member).getJsonObject("gauges").getLong("data.bytes");
  }

  private static JsonObject stats(ChildProcess member) throws IOException {
    return member.call(60, "stats").getJsonObject("result");
  }
}
