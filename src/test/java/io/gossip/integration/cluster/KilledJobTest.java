package io.gossip.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.harness.Application;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scheduled job on three processes, one of which is killed during a run. */
@Slow
class KilledJobTest {
  private record Run(ChildProcess process, long due, long token) {}

  private final ProcessCluster<ChildProcess> cluster =
      new ProcessCluster<>(new Poll(Duration.ofMinutes(2), 20));
  private final List<Run> runs = new CopyOnWriteArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void stop() throws InterruptedException {
    cluster.kill(cluster.running());
  }

  @Test
  void anotherMemberRepeatsTheRun() throws Exception {
    Managers managers = new Managers();
    for (String name : List.of("a", "b", "c")) {
      Path options = folder.resolve(name + ".json");
      Files.writeString(options, managers.options().setExpectNodes(3).toJson().encode());
      ChildProcess process = cluster.add(new ChildProcess(name, folder.resolve(name), ""));
      process.start(
          ChildProcess.java(128, ChildJvm.classPath(), Member.class.getName(), options.toString()),
          line -> {
            JsonObject run = new JsonObject(line);
            runs.add(new Run(process, run.getLong("due"), run.getLong("token")));
          });
    }
    cluster.await("a run", () -> !runs.isEmpty());
    for (ChildProcess process : cluster.all()) {
      cluster.await("three voters", () -> process.call(30, "voters").getInteger("result") == 3);
    }

    cluster.kill(List.of(runs.getFirst().process));

    cluster.await("its repetition", () -> runs.size() > 1);
    assertThat(runs).hasSize(2);
    assertThat(runs.getLast().due).isEqualTo(runs.getFirst().due);
    assertThat(runs.getLast().token).isGreaterThan(runs.getFirst().token);
  }

  /** Prints each run, and never ends one. */
  static final class Member {
    private Member() {}

    public static void main(String[] file) throws Exception {
      Vertx vertx = Vertx.vertx();
      Gossip gossip =
          Gossip.start(vertx, new JsonObject(Files.readString(Path.of(file[0])))).await();
      gossip
          .schedule(
              "report",
              Duration.ofSeconds(1),
              (due, token) -> {
                System.out.println(JsonObject.of("due", due.toEpochMilli(), "token", token));
                return Promise.promise().future();
              })
          .await();
      Application.serve(vertx.getOrCreateContext(), (_, _) -> voters(gossip));
      Runtime.getRuntime().halt(1);
    }

    private static Future<Integer> voters(Gossip gossip) {
      return gossip
          .client()
          .stats()
          .map(stats -> stats.getJsonObject("gauges").getInteger("voting.voters", 0));
    }
  }
}
