package io.gossip.services.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.services.keyed.ScriptedCluster.Call;
import io.gossip.services.keyed.ScriptedCluster.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces all servers at a higher request rate than the whole-stack simulation has. */
class RollingUpdateTest {
  private static final int REQUESTS = 14_000;
  private static final int KEYS = 2_000;

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Map<String, Integer> stored = new HashMap<>();

  /** Counts the requests of each key, and saves the count only when the key is released. */
  private final class Counting implements ScriptedCluster.Application {
    private final Map<List<String>, Integer> counts = new HashMap<>();

    @Override
    public void load(Node node, Task task, Runnable done) {
      counts.put(List.of(node.name, task.key()), stored.getOrDefault(task.key(), 0));
      node.after(5, done);
    }

    @Override
    public void handle(Node node, Task task, String request, Runnable done) {
      counts.merge(List.of(node.name, task.key()), 1, Integer::sum);
      done.run();
    }

    @Override
    public void release(Node node, Task task, Runnable done) {
      node.after(
          5,
          () -> {
            stored.put(task.key(), counts.remove(List.of(node.name, task.key())));
            done.run();
          });
    }
  }

  @ParameterizedTest(name = "exclusive: {0}")
  @ValueSource(booleans = {false, true})
  void aRollingUpdateAtAThousandRequestsASecondLosesNothing(boolean exclusive) {
    Settings settings = exclusive ? ScriptedCluster.EXCLUSIVE : ScriptedCluster.PLAIN;
    cluster.application = new Counting();
    List<Node> servers = new ArrayList<>();
    Stream.of("a", "b", "c").forEach(name -> servers.add(cluster.start(name, settings)));
    List<Call> calls = new ArrayList<>();
    Random random = new Random(1);
    for (int millis = 0; millis < REQUESTS; millis++) {
      String key = "k" + random.nextInt(random.nextBoolean() ? KEYS : 8);
      cluster.time.after(
          millis, () -> calls.add(servers.get(random.nextInt(servers.size())).request(key)));
    }

    for (String name : List.of("d", "e", "f")) {
      cluster.run(2_000);
      servers.add(cluster.start(name, settings));
      drain(servers.remove(0));
    }
    cluster.run(2_000);
    servers.forEach(this::drain);

    assertThat(calls.stream().map(Call::outcome).distinct())
        .containsOnly("a", "b", "c", "d", "e", "f");
    assertThat(cluster.overlaps).isZero();
    assertThat(stored.values().stream().mapToInt(count -> count).sum()).isEqualTo(REQUESTS);
    assertThat(cluster.rosterWrites)
        .as("one for each start and stop")
        .isEqualTo(exclusive ? 12 : 0);
  }

  private void drain(Node server) {
    AtomicBoolean drained = new AtomicBoolean();
    server.member.drain(() -> drained.set(true));
    cluster.run(2_000);
    assertThat(drained).as("%s has drained", server.name).isTrue();
  }
}
