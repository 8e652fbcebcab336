package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.integration.cluster.DataMembers.Member;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(180)
@Slow
class IncrementTest {
  private static final PostgresServer POSTGRES = new PostgresServer();
  private static final long HOUR = 3_600_000;

  private final DataMembers members = new DataMembers();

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
    members.close();
  }

  @ParameterizedTest
  @EnumSource
  void countsEachCallOnceUntilTheExpiryOfTheFirst(EveryBackend backend) throws Exception {
    List<Member> all = backend.start(members, POSTGRES);
    Gossip first = all.getFirst().gossip();
    String name = "rate:" + backend;

    // More than 255, so that the count needs a second byte.
    List<Future<Long>> calls =
        IntStream.range(0, 100)
            .mapToObj(i -> inTurn(all.get(i % 3).gossip(), name))
            .flatMap(List::stream)
            .toList();
    assertThat(within(120, Future.all(calls)).<Long>list())
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 300).boxed().toList());
    assertThat(within(30, first.increment(name, 1))).isEqualTo(301);
    assertThat(within(30, within(30, first.sharedData().getCounter(name)).get())).isZero();

    long start = System.nanoTime();
    long previous = within(30, first.increment(name + ":short", 1_000));
    assertThat(previous).isEqualTo(1);
    for (long count; (count = within(30, next(all, previous, name + ":short"))) != 1; ) {
      assertThat(count).isEqualTo(++previous);
    }
    assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(990));

    assertThat(within(30, first.increment(name + ":endless", Long.MAX_VALUE))).isEqualTo(1);
    assertThat(within(30, first.increment(name + ":endless", 1))).isEqualTo(2);

    Context caller = all.getFirst().vertx().getOrCreateContext();
    Promise<Context> completedOn = Promise.promise();
    caller.runOnContext(
        _ -> first.increment(name, HOUR).map(_ -> Vertx.currentContext()).onComplete(completedOn));
    assertThat(within(30, completedOn.future())).isSameAs(caller);
  }

  private static List<Future<Long>> inTurn(Gossip gossip, String name) {
    Future<Long> one = gossip.increment(name, HOUR);
    Future<Long> two = one.compose(_ -> gossip.increment(name, HOUR));
    return List.of(one, two, two.compose(_ -> gossip.increment(name, HOUR)));
  }

  /** Its longer TTL must not extend the window. */
  private static Future<Long> next(List<Member> all, long turn, String name) {
    Member member = all.get((int) (turn % 3));
    return member.vertx().timer(20).compose(_ -> member.gossip().increment(name, HOUR));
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
      assertThatThrownBy(() -> within(5, gossip.increment("rate", HOUR)))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("Set the options sharedData");
      assertThatThrownBy(() -> gossip.increment("rate", 0))
          .hasMessage("ttlMillis must be at least 1, was 0");
    }
  }
}
