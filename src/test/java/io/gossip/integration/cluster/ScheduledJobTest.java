package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.DataMembers.Member;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Scheduled jobs on three real members, each of which offers them in four verticle instances. */
@Timeout(300)
@Slow
class ScheduledJobTest {
  private static final PostgresServer POSTGRES = new PostgresServer();
  private static final Poll POLL = new Poll(Duration.ofSeconds(90), 10);
  private static final long PERIOD = 1_000;

  private record Run(Vertx vertx, long due, long token, long start, Promise<Void> result) {
    @Override
    public String toString() {
      return "due %d, token %d, %d ms late".formatted(due, token, start - due);
    }
  }

  private final DataMembers members = new DataMembers();
  private final List<Run> runs = new CopyOnWriteArrayList<>();
  private final List<Run> overlapping = new CopyOnWriteArrayList<>();
  private volatile boolean holdNextRun;

  @BeforeAll
  static void startDatabase() throws Exception {
    POSTGRES.open();
  }

  @AfterAll
  static void stopDatabase() {
    POSTGRES.close();
  }

  @AfterEach
  void close() {
    holdNextRun = false;
    runs.forEach(run -> run.result.tryComplete());
    members.close();
  }

  private Member join(EveryBackend backend, Member seed) throws Exception {
    GossipClusterOptions options =
        backend == EveryBackend.POSTGRES ? members.managers.withoutRaft() : members.inMemory(3);
    String address = within(30, seed.gossip().client().self()).address().toString();
    options.getGossip().setSeeds(List.of(address));
    if (backend == EveryBackend.MANAGER) {
      Vertx node = members.startManager(new GossipClusterManager(options));
      return new Member(node, within(30, Gossip.start(node)));
    }
    Vertx vertx = members.vertx();
    return backend == EveryBackend.RAFT
        ? members.start(vertx, options)
        : members.start(vertx, options, () -> new PostgresAgreement(POSTGRES.database()));
  }

  private String offer(Member member, String name) throws Exception {
    Vertx vertx = member.vertx();
    Supplier<Deployable> verticle =
        () ->
            _ ->
                member
                    .gossip()
                    .schedule(
                        name, Duration.ofMillis(PERIOD), (due, token) -> run(vertx, due, token));
    return within(30, vertx.deployVerticle(verticle, new DeploymentOptions().setInstances(4)));
  }

  private synchronized Future<?> run(Vertx vertx, Instant due, long token) {
    Run run =
        new Run(vertx, due.toEpochMilli(), token, System.currentTimeMillis(), Promise.promise());
    if (!runs.isEmpty() && !runs.getLast().result.future().isComplete()) {
      overlapping.add(run);
    }
    if (!holdNextRun) {
      run.result.complete();
    }
    holdNextRun = false;
    runs.add(run);
    return run.result.future();
  }

  private Run holdARun() throws InterruptedException {
    int index;
    synchronized (this) {
      holdNextRun = true;
      index = runs.size();
    }
    awaitRuns(index + 1);
    return runs.get(index);
  }

  private void awaitRuns(int count) throws InterruptedException {
    POLL.until(count + " runs", () -> runs.size() >= count, runs::toString);
  }

  @ParameterizedTest
  @EnumSource(names = {"RAFT", "POSTGRES", "MANAGER"})
  void eachDueTimeRunsOnceThroughARollingRestart(EveryBackend backend) throws Exception {
    List<Member> all = new ArrayList<>(backend.start(members, POSTGRES));
    for (Member member : all) {
      offer(member, "rolling");
    }
    for (int restart = 0; restart < 3; restart++) {
      Run held = holdARun();
      Member host =
          all.stream().filter(each -> held.vertx.equals(each.vertx())).findAny().orElseThrow();
      Future<Void> closed = host.vertx().close();
      // A successor that did not wait would have two due times in which to start.
      Vertx other = all.get((all.indexOf(host) + 1) % 3).vertx();
      within(30, other.timer(2 * PERIOD));
      assertThat(closed.isComplete()).as("a stop during a run").isFalse();
      held.result.complete();
      within(60, closed);

      all.remove(host);
      all.add(join(backend, all.getFirst()));
      offer(all.getLast(), "rolling");
      awaitRuns(runs.size() + 2);
    }

    List<Run> seen = List.copyOf(runs);
    assertThat(overlapping).isEmpty();
    assertThat(seen.stream().map(Run::vertx).distinct()).hasSizeGreaterThan(3);
    assertThat(seen.stream().map(Run::token)).isSorted().doesNotHaveDuplicates();
    for (int i = 1; i < seen.size(); i++) {
      Run previous = seen.get(i - 1);
      // Only a run that starts late replaces other due times.
      assertThat(seen.get(i).due)
          .as("the run after %s in %s", previous, seen)
          .isBetween(previous.due + PERIOD, previous.start + PERIOD);
      assertThat(seen.get(i).due % PERIOD).isZero();
    }
  }

  /** The run outlasts the 10 s for which a closing member waits for other verticles. */
  @ParameterizedTest
  @CsvSource({"vertx, 11000", "share, 2000", "leave, 2000"})
  void everyKindOfStopWaitsForTheRun(String stop, long runMillis) throws Exception {
    List<Member> all = EveryBackend.RAFT.start(members, POSTGRES);
    Member host = all.getFirst();
    offer(host, stop);
    Run held = holdARun();
    offer(all.getLast(), stop);

    Future<?> stopped =
        switch (stop) {
          case "vertx" -> host.vertx().close();
          case "share" -> host.gossip().close();
          default -> host.gossip().client().leave();
        };
    within(60, all.getLast().vertx().timer(runMillis));
    held.result.complete();
    within(60, stopped);

    awaitRuns(runs.indexOf(held) + 2);
    assertThat(overlapping).isEmpty();
    assertThat(runs.stream().map(Run::due)).doesNotHaveDuplicates();
  }

  @Test
  void oneLateRunFollowsAnOutageOfTheDatabase() throws Exception {
    List<Member> all = EveryBackend.POSTGRES.start(members, POSTGRES);
    for (Member member : all) {
      offer(member, "outage");
    }
    awaitRuns(1);

    POSTGRES.stop();
    long down = System.currentTimeMillis();
    try {
      within(30, all.getFirst().vertx().timer(5 * PERIOD));
    } finally {
      POSTGRES.start();
    }

    long up = down + 5 * PERIOD;
    POLL.until("a later due time", () -> runs.getLast().due > up, runs::toString);
    assertThat(runs).filteredOn(run -> run.due > down && run.due <= up).hasSizeLessThan(2);
    assertThat(overlapping).isEmpty();
  }

  @Test
  void aRunThatNeverEndsIsRepeatedOnceItsVerticleHasStopped() throws Exception {
    List<Member> all = EveryBackend.RAFT.start(members, POSTGRES);
    String first = offer(all.getFirst(), "stuck");
    Run stuck = holdARun();
    offer(all.getLast(), "stuck");

    within(60, stuck.vertx.undeploy(first));

    awaitRuns(runs.indexOf(stuck) + 2);
    Run repeated = runs.get(runs.indexOf(stuck) + 1);
    assertThat(repeated.due).isEqualTo(stuck.due);
    assertThat(repeated.token).isGreaterThan(stuck.token);
  }

  @Test
  void failsAtOnceWithTheRemedyWithoutSharedData() throws Exception {
    Vertx managed =
        members.startManager(
            new GossipClusterManager(members.managers.withoutRaft().setSharedData("off")));
    for (Gossip gossip :
        List.of(
            members.start(members.managers.withoutRaft()).gossip(),
            within(30, Gossip.start(managed)))) {
      Future<?> offered =
          gossip.schedule("report", Duration.ofHours(1), (_, _) -> Future.succeededFuture());
      assertThatThrownBy(() -> within(5, offered))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("Set the options sharedData");
    }
  }
}
