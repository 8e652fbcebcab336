package io.gossip.testing;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.app.Gossip;
import io.gossip.assembly.LocalMember;
import io.gossip.client.StateClient;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FakeClockTest {
  private static final long HOUR = 3_600_000;

  private final Vertx vertx = Vertx.vertx();
  private final FakeGossip fake = FakeGossip.create(vertx);
  private Gossip gossip;
  private AsyncMap<String, String> map;

  @BeforeEach
  void start() throws Exception {
    gossip = await(Gossip.start(vertx));
    map = await(gossip.sharedData().getAsyncMap("map"));
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private Instant advance(long millis) throws Exception {
    return await(fake.advance(Duration.ofMillis(millis)));
  }

  @Test
  void anEntryExpiresAtExactlyItsTime() throws Exception {
    advance(0);
    await(map.put("put", "v", HOUR));
    await(map.putIfAbsent("absent", "v", HOUR));
    await(map.put("kept", "old", 1).compose(_ -> map.put("kept", "v")));
    await(map.put("renewed", "old", 1).compose(_ -> map.replace("renewed", "v", 2 * HOUR)));

    advance(HOUR - 1);
    assertThat(await(map.size())).isEqualTo(4);

    advance(1);
    assertThat(await(map.replaceIfPresent("put", "v", "late"))).isFalse();
    assertThat(await(map.entries())).isEqualTo(Map.of("kept", "v", "renewed", "v"));
  }

  @Test
  void callsAndAdvancesTakeEffectInOrder() throws Exception {
    Instant start = advance(0);
    map.put("early", "v", HOUR);
    fake.advance(Duration.ofMinutes(30));

    assertThat(advance(HOUR / 2)).isEqualTo(start.plusMillis(HOUR));
    assertThat(await(map.get("early"))).isNull();
    assertThat(LocalMember.of(vertx, "gossip").data().orElseThrow().now())
        .isEqualTo(start.toEpochMilli() + HOUR);
  }

  @Test
  void realTimeDoesNotMoveAnAdvancedClock() throws Exception {
    Instant start = advance(0);
    await(map.put("key", "v", 1));
    await(gossip.client().state().set("key", "v", 1, ""));
    await(vertx.timer(20));

    assertThat(await(map.get("key"))).isEqualTo("v");
    assertThat(await(gossip.client().state().list()).entries()).hasSize(1);
    assertThat(advance(0)).isEqualTo(start);
  }

  @Test
  void aWindowOfIncrementEnds() throws Exception {
    advance(0);
    assertThat(await(gossip.increment("rate", HOUR))).isEqualTo(1);
    advance(HOUR - 1);
    assertThat(await(gossip.increment("rate", HOUR))).isEqualTo(2);
    advance(1);
    assertThat(await(gossip.increment("rate", HOUR))).isEqualTo(1);
  }

  @Test
  void aStateKeyFromBeforeTheFirstAdvanceExpires() throws Exception {
    StateClient state = gossip.client().state();
    await(state.set("load", 1, HOUR, ""));
    advance(HOUR / 2);
    assertThat(await(state.list()).entries()).hasSize(1);

    advance(HOUR / 2);
    assertThat(await(state.list()).entries()).isEmpty();
  }

  @Test
  void theClockCannotGoBack() {
    assertThatThrownBy(() -> fake.advance(Duration.ofSeconds(-1)))
        .hasMessage("duration must be between 0 and 36500 days, was PT-1S");
  }
}
