package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.LongSimulation;
import io.gossip.services.keyed.ScriptedCluster.Application;
import io.gossip.services.keyed.ScriptedCluster.Call;
import io.gossip.services.keyed.ScriptedCluster.Node;
import io.gossip.services.keyed.ScriptedCluster.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slow work does not delay quick work, and quick work does not hide a slow store. */
class MixedWorkTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Store store = cluster.new Store(4, 200);
  private final Map<Integer, Task> instances = new HashMap<>();
  private BiConsumer<Integer, Runnable> load = (key, done) -> done.run();
  private BiConsumer<Integer, Runnable> handler = load;
  private BiConsumer<Integer, Runnable> release = load;
  private Node a;
  private long tickedAt;
  private long longestGap;

  private void activate(Settings settings, int keys) {
    cluster.application =
        new Application() {
          @Override
          public void load(Node node, Task task, Runnable done) {
            instances.put(Integer.valueOf(task.key()), task);
            load.accept(Integer.valueOf(task.key()), done);
          }

          @Override
          public void handle(Node node, Task task, String request, Runnable done) {
            handler.accept(Integer.valueOf(task.key()), done);
          }

          @Override
          public void release(Node node, Task task, Runnable done) {
            release.accept(Integer.valueOf(task.key()), done);
          }
        };
    a = cluster.start("a", settings);
    request(0, keys);
    cluster.run(100);
  }

  private List<Call> request(int from, int to) {
    return IntStream.range(from, to).mapToObj(key -> a.request(Integer.toString(key))).toList();
  }

  private void setTimer(
      int key, long millis, boolean periodic, String code, Consumer<Runnable> run) {
    a.member.setTimer(
        instances.get(key),
        1,
        millis,
        periodic,
        code,
        (task, ended) -> run.accept(() -> a.later(() -> ended.accept(null))));
  }

  private void startClock(int key, String code) {
    tickedAt = cluster.time.now();
    setTimer(
        key,
        100,
        true,
        code,
        done -> {
          longestGap = longestGap();
          tickedAt = cluster.time.now();
          a.after(2, done);
        });
  }

  private long longestGap() {
    return Math.max(longestGap, cluster.time.now() - tickedAt);
  }

  private void storeOrSkip(boolean stored, long skipMillis, Runnable done) {
    if (stored) {
      store.call(done);
    } else {
      a.after(skipMillis, done);
    }
  }

  @ParameterizedTest(name = "the quick timer runs {0}, periodic: {1}")
  @CsvSource({"tick, false", "poll, false", "poll, true"})
  void slowTimersDelayNoQuickOneAndAreReportedWhileTheyAreLate(String code, boolean periodic) {
    activate(PLAIN, 101);
    startClock(100, code);
    cluster.run(1_000);
    IntStream.range(0, 100)
        .forEach(key -> setTimer(key, 500, periodic, "poll", done -> a.after(5_000, done)));
    cluster.run(10_000);
    assertThat(a.member.conditions().timerDelayMillis()).isBetween(9_400L, 9_600L);
    assertEquals(
        List.of("timers are 3000 ms late, because more are due than complete"), a.warnings);
    cluster.run(90_000);
    assertThat(longestGap()).isLessThanOrEqualTo(150);
    assertThat(a.member.conditions().timerDelayMillis()).isLessThan(3_000);
    assertEquals(0, a.counter("timeouts"));
  }

  @Test
  void aDeadlineThatHasNeverRunDoesNotWaitForOtherCode() {
    activate(PLAIN, 101);
    IntStream.range(0, 100)
        .forEach(key -> setTimer(key, 500, false, "poll", done -> a.after(5_000, done)));
    setTimer(100, 1_000, false, "expire", done -> cluster.events.add("expired"));
    cluster.run(1_050);
    assertEquals(1, cluster.count("expired"));
  }

  @ParameterizedTest(name = "one key in {0} has changed, the others take {1} ms, handlers {2} ms")
  @CsvSource({
    "1, 0, 0",
    "2, 0, 0",
    "2, 1, 0",
    "10, 1, 0",
    "2, 10, 0",
    "10, 10, 0",
    "5, 30, 0",
    "20, 5, 0",
    "2, 0, 1500"
  })
  @LongSimulation
  void aBurstOfSavesLeavesRoomForLoads(int stride, long skipMillis, long handlerMillis) {
    activate(PLAIN, 2_001);
    Set<Integer> changed = new HashSet<>();
    IntStream.range(0, 2_000)
        .forEach(
            key ->
                setTimer(
                    key,
                    1_000,
                    true,
                    "save",
                    done -> storeOrSkip(changed.remove(key), skipMillis, done)));
    startClock(2_000, "tick");
    cluster.run(2_900);
    load = (key, done) -> store.call(done);
    handler = (key, done) -> a.after(handlerMillis, done);
    request(0, 2_000);
    IntStream.range(0, 2_000 / stride).forEach(i -> changed.add(i * stride));

    List<Call> loads = new ArrayList<>();
    for (int i = 0; i < 53 / stride + 1; i++) {
      loads.addAll(request(3_000 + i, 3_001 + i));
      cluster.run(2_000);
    }
    cluster.run(2_000);
    assertEquals(Set.of(), changed);
    assertThat(loads).allMatch(call -> call.outcome().equals("a"));
    assertEquals(0, a.counter("releases"));
    assertThat(store.longestWait).isLessThan(2_000);
    assertThat(longestGap()).isLessThanOrEqualTo(150);
  }

  @Test
  void savesThatExceedTheStoreForLongEndNoInstanceAndStarveNoKey() {
    activate(new Settings(false, 10_000, 1_000_000, 10_000), 1_000);
    int[] runs = new int[1_000];
    IntStream.range(0, 1_000)
        .forEach(
            key ->
                setTimer(
                    key,
                    1_000,
                    true,
                    "save",
                    done -> storeOrSkip((key + runs[key]++) % 3 > 0, 0, done)));
    cluster.run(300_000);
    assertEquals(0, a.counter("releases"));
    assertThat(store.longestWait).isLessThan(2_000);
    assertThat(IntStream.of(runs).min().orElseThrow()).isGreaterThanOrEqualTo(6);
  }

  @Test
  void quickLoadsAndReleasesDoNotHideTheStoreEither() {
    load = (key, done) -> storeOrSkip(key % 2 == 0, 1, done);
    release = load;
    activate(PLAIN, 1_000);
    cluster.run(26_000);
    assertEquals(1_000, a.counter("handled"));
    a.member.drain(() -> {});
    cluster.run(26_000);
    assertEquals(1_000, cluster.count("a release"));
    assertThat(store.longestWait).isLessThan(1_000);
  }

  @ParameterizedTest(name = "one load in {0} takes {1} ms")
  @CsvSource({"100, 5000, 0", "100, 1000000, 0", "10, 500, 50", "10, 5000, 1200"})
  void slowLoadsThatShareNoQueueDelayOthersOnlyUntilThePaceHasGrown(
      int stride, long millis, int mostWaiting) {
    activate(PLAIN, 0);
    load = (key, done) -> a.after(key % stride == 0 ? millis : 10, done);
    int most = 0;
    for (int tick = 0; tick < 1_200; tick++) {
      request(10 * tick, 10 * tick + 10);
      cluster.run(50);
      most = Math.max(most, (int) (10L * tick - a.counter("loads")));
    }
    assertThat(most).isLessThanOrEqualTo(mostWaiting);
    assertThat(a.counter("loads")).isBetween(11_990L, 12_000L);
  }

  @Test
  void aTimerIsNotGivenUpBehindHandlersThatComplete() {
    activate(PLAIN, 501);
    handler = (key, done) -> store.call(done);
    request(0, 500);
    setTimer(500, 100, false, "save", store::call);
    cluster.run(30_000);
    assertThat(store.longestWait).isGreaterThan(2 * PLAIN.timeoutMillis());
    assertEquals(0, a.counter("timeouts"));
  }

  @Test
  void aKeyThatIsAlwaysBusyGetsItsPlaceInAFullPace() {
    activate(PLAIN, 201);
    handler = (key, done) -> a.after(33, done);
    IntStream.range(0, 500).forEach(i -> request(200, 201));
    IntStream.range(0, 200).forEach(key -> setTimer(key, 100 + key, false, "save", store::call));
    setTimer(200, 120, false, "save", done -> cluster.events.add("saved"));
    cluster.run(2_000);
    assertEquals(1, cluster.count("saved"));
  }

  @Test
  void aSlowTimerDoesNotKeepANewKeyWaitingForRoom() {
    activate(new Settings(false, 2, 120_000, 10_000), 2);
    setTimer(0, 1, false, "poll", done -> a.after(5_000, done));
    cluster.run(100);
    Call call = a.request("2");
    cluster.run(50);
    assertEquals("a", call.outcome());
  }
}
