package io.gossip.shareddata.raft.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.Windows;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.model.SnapshotRecord;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CapacityTest {
  private static final long LIMIT = 1 << 20;
  private static final long RESERVE = 256 * 1024;

  /** Each call creates something new. */
  private static final Map<String, IntFunction<Operation>> CREATORS =
      Map.of(
          "entries", i -> put("m", "k" + i, 100),
          "expiring entries", i -> put("m", "k" + i, 1).withTtl(60_000),
          "long keys", i -> put("m", "k".repeat(4_000) + i, 1),
          "long map names", i -> put("m".repeat(4_000) + i, "k", 1),
          "windows", CapacityTest::window,
          "sessions", i -> session(i, true),
          "additions", i -> Operation.add("c" + i, 1),
          "compare-and-sets", i -> Operation.setIf("c" + i, 0, 1),
          "locks", i -> Operation.of(Kind.LOCK, "l" + i),
          "waiters", _ -> Operation.of(Kind.LOCK, "l"));

  private final DataStateMachine state = new DataStateMachine(1, _ -> {});
  private long limit = LIMIT;
  private long index;

  static Stream<String> creators() {
    return CREATORS.keySet().stream().sorted();
  }

  private static Operation put(String map, String key, int bytes) {
    return Operation.of(Kind.PUT, map, Bytes.ofText(key)).with(Bytes.wrap(new byte[bytes]));
  }

  private static Operation window(int number) {
    return Operation.countInEntry(
        Windows.MAP, Bytes.ofText("w" + number), Bytes.wrap(new byte[9]), 60_000);
  }

  private static Operation session(int number, boolean confirmed) {
    return Operation.of(Kind.PUT, StoredSession.MAP, Bytes.ofText("s" + number))
        .with(new StoredSession(1, 1, 60_000, confirmed ? 1 : -1, Map.of()).encode())
        .withTtl(60_000L + number);
  }

  private Operation next(String node, Operation operation) {
    index++;
    return operation.from(new Caller(node, 1, index, index));
  }

  private Outcome serve(Operation request) {
    return state.apply(index, Capacity.admit(request, state, limit, new PendingGrowth()));
  }

  private boolean accepts(Operation operation) {
    Operation request = next("a", operation);
    return !Capacity.refused(request, serve(request));
  }

  /** Returns the number of the first call that was refused. */
  private int fill(String creator) {
    int made = 0;
    while (accepts(CREATORS.get(creator).apply(made))) {
      assertThat(++made).as(creator).isLessThan(10_000);
    }
    return made;
  }

  @ParameterizedTest
  @MethodSource("creators")
  void whateverACallerCreatesEndsInARefusalAtTheLimit(String creator) {
    int refused = fill(creator);
    long bytes = state.bytes();
    long share = LIMIT / Map.of("sessions", 2, "windows", 4).getOrDefault(creator, 1);
    assertThat(bytes).isBetween(share - 5_000, share);
    assertThat(new Inventory(state).refusedWrites()).isEqualTo(1);

    Operation late = CREATORS.get(creator).apply(refused);
    Outcome again = state.apply(index + 1, late.from(new Caller("a", 1, index, index)));
    assertThat(Capacity.refused(late, again)).as("a late copy of the request").isTrue();
    assertThat(state.bytes()).isEqualTo(bytes);
  }

  @Test
  void countersAndLocksHaveAReserveBesideFullMaps() {
    fill("entries");
    long maps = state.bytes();
    fill("additions");
    assertThat(state.bytes() - maps).isBetween(RESERVE - 1_000, RESERVE);
    fill("locks");
    assertThat(state.countedBytes(DataKind.LOCKS)).isBetween(RESERVE - 2_000, RESERVE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sessions", "windows"})
  void fullMapsLeaveRoomForThoseThatAlreadyExceedTheirReserve(String creator) {
    limit = 16 * RESERVE;
    int made = 0;
    while (state.bytes() < 2 * RESERVE) {
      accepts(CREATORS.get(creator).apply(made++));
    }
    fill("long keys");

    while (accepts(CREATORS.get(creator).apply(made))) {
      made++;
    }

    assertThat(state.bytes()).isBetween(limit + RESERVE - 1_000, limit + RESERVE);
  }

  @Test
  void mapsHaveAReserveBesideFullCounters() {
    fill("additions");
    fill("entries");

    assertThat(state.countedBytes(DataKind.MAPS)).isBetween(LIMIT / 16 - 1_000, LIMIT / 16);
  }

  @Test
  void unconfirmedSessionsTakeNoRoomFromOtherDataAndTheOldestGoFirst() {
    int flood = 5_000;
    for (int i = 0; i < flood; i++) {
      assertThat(accepts(session(i, false))).isTrue();
    }
    assertThat(accepts(session(0, true))).isTrue();
    assertThat(evict()).startsWith("s1", "s2").doesNotContain("s0");
    assertThat(state.bytes()).isBetween(LIMIT / 2 - 1_000, LIMIT / 2);

    fill("entries");
    assertThat(state.countedBytes(DataKind.MAPS)).isBetween(LIMIT - 2_000, LIMIT);
    assertThat(evict()).isNotEmpty().doesNotContain("s" + (flood - 1));
    assertThat(state.bytes()).isBetween(LIMIT + RESERVE - 1_000, LIMIT + RESERVE);
    assertThat(accepts(session(flood, true))).isTrue();
  }

  private List<String> evict() {
    List<Bytes> keys = Capacity.evictable(state, limit, Integer.MAX_VALUE);
    keys.forEach(key -> accepts(Operation.of(Kind.REMOVE, StoredSession.MAP, key)));
    return keys.stream().map(Bytes::text).toList();
  }

  @Test
  void dataBeyondTheLimitCanBeChangedAndRemoved() {
    Stream.of("entries", "windows", "additions", "locks").forEach(this::fill);
    limit = 1;

    assertThat(
            List.of(
                put("m", "k0", 100),
                put("m", "k1", 100).withTtl(1_000),
                Operation.of(Kind.REMOVE, "m", Bytes.ofText("k2")),
                window(0),
                Operation.add("c0", 5),
                Operation.setIf("c1", 1, 7),
                Operation.add("absent", 0),
                Operation.setIf("absent", 1, 2),
                Operation.unlock("l0", 1),
                put("__vertx.gossip.jobs", "report", 100),
                put("gossip.keyed", "carts", 100),
                Operation.of(Kind.LOCK, "gossip.leader.cron"),
                Operation.of(Kind.LOCK, "gossip.keyed.carts")))
        .allMatch(this::accepts);
    assertThat(List.of(put("m", "k0", 200), window(10_000), Operation.add("absent", 1)))
        .noneMatch(this::accepts);
  }

  @Test
  void removingEverythingFreesEverything() {
    accepts(put("m", "k", 10));
    accepts(put("cleared", "k", 10).withTtl(60_000));
    accepts(put("expires", "k", 10).withTtl(5));
    accepts(Operation.add("c", 2));
    accepts(Operation.add("d", Long.MIN_VALUE));
    accepts(Operation.of(Kind.LOCK, "l"));
    long holder = index;
    serve(next("b", Operation.of(Kind.LOCK, "l")));

    accepts(Operation.of(Kind.REMOVE, "m", Bytes.ofText("k")));
    accepts(Operation.of(Kind.CLEAR, "cleared").at(5));
    accepts(Operation.setIf("c", 2, 0));
    accepts(Operation.add("d", Long.MIN_VALUE));
    accepts(Operation.unlock("l", holder));
    state.apply(++index, Operation.gone("a", 1));
    state.apply(++index, Operation.gone("b", 1));

    assertThat(List.of(state.bytes(), state.size(), state.answerBytes())).containsOnly(0L);
  }

  @Test
  void aSavedCounterAtZeroIsDropped() {
    state.load(List.of(new SnapshotRecord.Counter("c", 0).encode()).iterator());
    assertThat(new Inventory(state).counters()).isEmpty();
    assertThat(state.bytes()).isZero();
  }

  @Test
  void removedValuesCountUntilTheirCallerHasConfirmedThem() {
    Operation large = put("m", "k", 1_000_000);
    limit = 1_100_000;
    assertThat(accepts(large)).isTrue();
    serve(next("b", Operation.of(Kind.REMOVE, "m", Bytes.ofText("k"))));

    assertThat(accepts(large)).isFalse();
    assertThat(Capacity.refused(large, serve(next("b", large)))).isFalse();
  }

  @Test
  void theRefusalOfAnAdditionOrALockIsACompareAndSetThatFails() {
    Stream.of("additions", "locks").forEach(this::fill);
    for (Operation request : List.of(Operation.add("new", 1), Operation.of(Kind.LOCK, "new"))) {
      Operation refusal = Capacity.admit(next("a", request), state, limit, new PendingGrowth());
      assertThat(refusal.kind()).isEqualTo(Kind.SET_IF);
      assertThat(refusal.expectedCount()).as("no count of refusals matches").isNegative();
    }
    assertThat(Capacity.refused(Operation.add("new", 1), Outcome.of(false))).isTrue();
  }
}
