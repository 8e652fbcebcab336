package io.gossip.app;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.client.Registration;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.node.GossipOptions;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Scheduled jobs with a fake, whose clock begins at a full hour. */
class ScheduleTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final Vertx vertx = Vertx.vertx();
  private final FakeGossip fake = FakeGossip.create(vertx);
  private final List<Long> hours = new CopyOnWriteArrayList<>();
  private final List<Long> tokens = new CopyOnWriteArrayList<>();
  private volatile Supplier<Future<?>> work = Future::succeededFuture;
  private Instant start;
  private Gossip gossip;

  @BeforeEach
  void stopTheClock() throws Exception {
    long now = await(fake.advance(Duration.ZERO)).toEpochMilli();
    start = await(fake.advance(HOUR.minusMillis(now % HOUR.toMillis())));
    gossip = await(Gossip.start(vertx));
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private Future<?> run(Instant due, long token) {
    hours.add(Duration.between(start, due).toHours());
    tokens.add(token);
    return work.get();
  }

  private String deploy(int instances) throws Exception {
    Supplier<Deployable> verticle = () -> _ -> gossip.schedule("report", HOUR, this::run);
    return await(vertx.deployVerticle(verticle, new DeploymentOptions().setInstances(instances)));
  }

  private void advance(int count) throws Exception {
    await(fake.advance(HOUR.multipliedBy(count)));
  }

  private List<Problem> problems() {
    return LocalMember.of(vertx, "gossip").monitoring().problems(Scope.SHARED, FakeGossip.SELF);
  }

  @Test
  void fourInstancesRunEachDueTimeOnce() throws Exception {
    deploy(4);
    advance(24);

    assertThat(hours).isEqualTo(IntStream.rangeClosed(1, 24).asLongStream().boxed().toList());
    assertThat(tokens).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void aMemberHasOneCandidacyForEachJobHoweverManyInstancesOfferIt() throws Exception {
    List<String> written = new CopyOnWriteArrayList<>();
    gossip.client().state().onChange(entry -> written.add(entry.key()));
    deployMany(200, 8);
    advance(1);

    assertThat(hours).hasSize(200).containsOnly(1L);
    assertThat(written).as("standby, starting and running").hasSizeLessThanOrEqualTo(3 * 200);
  }

  @Test
  @Slow
  void aThousandJobsLeaveRoomForTheApplicationsKeys() throws Exception {
    deployMany(1_000, 1);
    advance(1);

    assertThat(hours).hasSize(1_000);
    await(gossip.client().state().set("load", 1));
  }

  private void deployMany(int jobs, int instances) throws Exception {
    Supplier<Deployable> verticle =
        () ->
            _ ->
                Future.all(
                    IntStream.range(0, jobs)
                        .mapToObj(i -> gossip.schedule("report-" + i, HOUR, this::run))
                        .toList());
    await(vertx.deployVerticle(verticle, new DeploymentOptions().setInstances(instances)));
  }

  @Test
  void aJobInterceptsNoMessages() throws Exception {
    deploy(1);
    advance(1);

    assertThat(hours).containsExactly(1L);
    assertThat(vertx.eventBus())
        .extracting("inboundInterceptors", "outboundInterceptors")
        .allSatisfy(interceptors -> assertThat((Object[]) interceptors).isEmpty());
  }

  @Test
  void aJobFollowsRealTimeUntilTheFirstAdvance() throws Exception {
    FakeGossip.create(vertx, "other");
    Promise<Instant> ran = Promise.promise();
    var options = new GossipOptions().setAddress("other");
    Gossip other = await(Gossip.start(vertx, null, options, null));

    await(
        other.schedule(
            "soon",
            Duration.ofMillis(20),
            (due, _) -> Future.succeededFuture(ran.tryComplete(due))));

    assertThat(await(ran.future())).isBeforeOrEqualTo(Instant.now());
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER", "VIRTUAL_THREAD"})
  void aJobRunsOnTheContextOfItsVerticle(ThreadingModel model) throws Exception {
    List<Context> contexts = new CopyOnWriteArrayList<>();
    work = () -> Future.succeededFuture(contexts.add(Vertx.currentContext()));
    Deployable verticle =
        context -> {
          contexts.add(context);
          return gossip.schedule("report", HOUR, this::run);
        };
    await(vertx.deployVerticle(verticle, new DeploymentOptions().setThreadingModel(model)));
    advance(1);

    assertThat(contexts).hasSize(2).containsOnly(contexts.getFirst());
  }

  @Test
  void oneLateRunFollowsAnUndeployment() throws Exception {
    String first = deploy(1);
    advance(0); // Waits until the new job has its record.
    await(vertx.undeploy(first));
    advance(5);
    assertThat(problems()).as("of a job that nobody offers").isEmpty();

    deploy(1);
    advance(1);
    assertThat(hours).containsExactly(1L, 6L);
  }

  @Test
  void aJobIsOverdueWithoutAQuorum() throws Exception {
    deploy(4);
    advance(0);
    fake.loseQuorum("b", "c");
    advance(2);
    assertThat(problems()).extracting(Problem::title).containsExactly("The job report is overdue");

    fake.recover();
    advance(1);
    assertThat(hours).containsExactly(1L, 3L);
    assertThat(problems()).isEmpty();
  }

  @Test
  void aRunThatFailsThrowsOrReturnsNullIsReported() throws Exception {
    deploy(1);
    List<Supplier<Future<?>>> faults =
        List.of(
            () -> Future.failedFuture(new ArithmeticException()),
            () -> {
              throw new AssertionError();
            },
            () -> null);
    for (Supplier<Future<?>> fault : faults) {
      work = fault;
      advance(1);
      assertThat(problems()).extracting(Problem::code).containsExactly("job-failed");

      work = Future::succeededFuture;
      advance(1);
      assertThat(problems()).isEmpty();
    }
    assertThat(hours).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
  }

  @Test
  void closingWaitsForTheRunAndEndsTheOffer() throws Exception {
    Promise<Void> started = Promise.promise();
    Promise<Void> result = Promise.promise();
    work =
        () -> {
          started.tryComplete();
          return result.future();
        };
    Registration offer = await(gossip.schedule("report", HOUR, this::run));
    Future<Instant> advanced = fake.advance(HOUR.multipliedBy(3));
    await(started.future());

    Future<Void> closed = offer.close();
    await(gossip.client().self());
    assertThat(closed.isComplete()).isFalse();
    result.complete();
    await(closed);
    await(advanced);
    await(offer.close());

    assertThat(hours).containsExactly(1L);
  }

  @Test
  void badArgumentsAreRefused() {
    assertThatThrownBy(() -> gossip.schedule("", HOUR, this::run))
        .hasMessageStartingWith("name must be 1 to 200 bytes long");
    assertThatThrownBy(() -> gossip.schedule("é".repeat(101), HOUR, this::run))
        .hasMessageStartingWith("name must be 1 to 200 bytes long");
    assertThatThrownBy(() -> gossip.schedule("report", Duration.ofNanos(1), this::run))
        .hasMessage("period must be between 1 ms and 3650 days, was PT0.000000001S");
    assertThatThrownBy(() -> await(gossip.schedule("report", time -> time, this::run)))
        .hasMessage("next must return a time after %s, was %s", start, start);
  }
}
