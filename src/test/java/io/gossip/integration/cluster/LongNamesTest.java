package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.EncodedMap;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
class LongNamesTest {
  private static final String LONGEST = "x".repeat(65_536);
  private static final String TOO_LONG = LONGEST + "x";

  private final PostgresServer postgres = new PostgresServer();
  private final DataMembers members = new DataMembers();

  @AfterEach
  void close() {
    members.close();
    postgres.close();
  }

  @ParameterizedTest
  @EnumSource
  void everyCallRefusesALongNameOrKey(EveryBackend backend) throws Exception {
    if (backend == EveryBackend.POSTGRES || backend == EveryBackend.OWN) {
      postgres.open();
    }
    Gossip gossip = backend.start(members, postgres).getFirst().gossip();
    SharedData data = gossip.sharedData();
    AsyncMap<String, Integer> map = within(30, data.getAsyncMap(LONGEST));

    for (String name : List.of(TOO_LONG, "€".repeat(21_846), "x".repeat(9 << 20))) {
      assertRefused("map name", data.getAsyncMap(name));
      assertRefused("counter name", data.getCounter(name));
      assertRefused("counter name", gossip.increment(name, 60_000));
      assertRefused("lock name", data.getLock(name));
      List.of(
              map.get(name),
              map.put(name, 1),
              map.put(name, 1, 60_000),
              map.putIfAbsent(name, 1),
              map.putIfAbsent(name, 1, 60_000),
              map.replace(name, 1),
              map.replace(name, 1, 60_000),
              map.replaceIfPresent(name, 1, 2),
              map.replaceIfPresent(name, 1, 2, 60_000),
              map.remove(name),
              map.removeIfPresent(name, 1))
          .forEach(call -> assertRefused("map key", call));
    }

    // PostgreSQL accepts these only because they compress well.
    within(30, map.put(LONGEST, 1));
    assertThat(within(30, map.size())).isEqualTo(1);
    assertThat(within(30, data.getCounter(LONGEST).compose(Counter::incrementAndGet))).isOne();
    assertThat(within(30, gossip.increment(LONGEST, 60_000))).isOne();
    within(30, data.getLock(LONGEST)).release();
  }

  @Test
  void whatAnEarlierReleaseStoredStaysUsableUntilItIsRemoved() throws Exception {
    postgres.open();
    Agreement unchecked = postgres.agreement();
    SharedData data = members.startManager(members.managers.next(unchecked)).sharedData();
    EncodedMap<String, String> stored =
        (EncodedMap<String, String>) within(30, unchecked.<String, String>map(TOO_LONG));
    within(30, stored.putBytes(Bytes.ofText("\1" + TOO_LONG), Bytes.ofText("\1old"), 0));
    within(30, unchecked.counter(TOO_LONG).compose(Counter::incrementAndGet));

    AsyncMap<String, String> map = within(30, data.getAsyncMap(TOO_LONG));
    assertThat(within(30, map.get(TOO_LONG))).isEqualTo("old");
    within(30, map.put(TOO_LONG, "new"));
    assertThat(within(30, map.remove(TOO_LONG))).isEqualTo("new");
    assertRefused("map key", map.put(TOO_LONG, "again"));
    assertRefused("map name", data.getAsyncMap(TOO_LONG));

    assertThat(within(30, data.getCounter(TOO_LONG).compose(Counter::decrementAndGet))).isZero();
    assertRefused("counter name", data.getCounter(TOO_LONG));
  }

  private static void assertRefused(String field, Future<?> call) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> within(30, call))
        .withMessageMatching(
            field + " must be at most 65536 bytes long, was \".{100}…\" \\(\\d+ bytes\\)");
  }
}
