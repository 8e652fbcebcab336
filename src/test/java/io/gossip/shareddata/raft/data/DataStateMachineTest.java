package io.gossip.shareddata.raft.data;

import static io.gossip.shareddata.raft.model.Operation.gone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.DataStateMachine.Waiting;
import io.gossip.shareddata.raft.data.WriteHistory.Mark;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.model.SnapshotRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Every operation also runs on a replica that has just loaded a snapshot, with the same result. */
class DataStateMachineTest {
  private static final long BASE = 1_000;

  private final List<Waiting> granted = new ArrayList<>();
  private final DataStateMachine state = new DataStateMachine(BASE, granted::add);
  private final DataStateMachine replica = new DataStateMachine(BASE, waiting -> {});
  private long index;
  private long requests;

  private Outcome apply(Operation operation) {
    replica.load(snapshot(state).iterator(), index);
    Outcome outcome = state.apply(++index, operation);
    assertThat(replica.apply(index, operation)).isEqualTo(outcome);
    assertThat(snapshot(replica)).isEqualTo(snapshot(state));
    assertThat(state.bytes()).isEqualTo(replica.bytes());
    assertThat(state.answerBytes()).isEqualTo(replica.answerBytes());
    assertThat(state.size()).isEqualTo(replica.size());
    assertThat(state.holders())
        .hasSameElementsAs(state.held().map(lock -> lock.owner().node()).toList());
    return outcome;
  }

  private static List<Operation> snapshot(DataStateMachine source) {
    List<Operation> saved = new ArrayList<>();
    source.save(saved::addAll);
    return saved;
  }

  /** Applies an operation as the next request of node a. */
  private Outcome call(Operation operation) {
    return apply(operation.from(caller("a", ++requests)));
  }

  private static Caller caller(String node, long number) {
    return new Caller(node, 1, number, 1);
  }

  private static Operation on(Kind kind, String key) {
    return Operation.of(kind, "name", Bytes.ofText(key));
  }

  private static Operation on(Kind kind, String key, String value) {
    return on(kind, key).with(Bytes.ofText(value));
  }

  private static Operation add(long amount) {
    return Operation.add("name", amount);
  }

  private static Operation lock(Kind kind, Caller caller, long request) {
    Operation operation =
        switch (kind) {
          case HOLDER -> Operation.holder("name", request);
          case GIVE_UP -> Operation.giveUp("name", request);
          case UNLOCK -> Operation.unlock("name", request);
          default -> on(kind, "");
        };
    return operation.from(caller);
  }

  private static Outcome previous(boolean done, String value) {
    return new Outcome(done, 0, Bytes.ofText(value), List.of());
  }

  private Bytes get(String key) {
    return state.look(on(Kind.GET, key)).value();
  }

  private long count() {
    return state.look(on(Kind.COUNT, "")).number();
  }

  @Test
  void conditionalWritesCompareWithTheCurrentValue() {
    assertThat(call(on(Kind.REPLACE, "k", "0"))).isEqualTo(Outcome.of(false));
    assertThat(call(on(Kind.PUT_IF_ABSENT, "k", "1"))).isEqualTo(Outcome.of(true));
    assertThat(call(on(Kind.PUT_IF_ABSENT, "k", "2"))).isEqualTo(previous(false, "1"));
    assertThat(call(on(Kind.REPLACE, "k", "3"))).isEqualTo(previous(true, "1"));
    Operation replace = on(Kind.REPLACE_IF, "k", "4");
    assertThat(call(replace.expecting(Bytes.ofText("1")))).isEqualTo(previous(false, "3"));
    assertThat(call(replace.expecting(Bytes.ofText("3")))).isEqualTo(Outcome.of(true));
    Operation remove = on(Kind.REMOVE_IF, "k");
    assertThat(call(remove.expecting(Bytes.ofText("3")))).isEqualTo(previous(false, "4"));
    assertThat(call(remove.expecting(Bytes.ofText("4")))).isEqualTo(Outcome.of(true));
    assertThat(get("k")).isNull();
  }

  @Test
  void aCountInAnEntryKeepsTheExpiryOfItsFirstCall() {
    Bytes key = Bytes.ofText("k");
    Bytes first = Bytes.ofHex("0300000000000000ff");
    Operation count = Operation.countInEntry("name", key, first, 50);

    assertThat(call(count.at(100))).isEqualTo(Outcome.of(first));
    assertThat(call(count.at(149))).isEqualTo(Outcome.of(Bytes.ofHex("030000000000000100")));
    assertThat(state.nextEnd()).isEqualTo(150);
    assertThat(call(count.at(150))).isEqualTo(Outcome.of(first));
    assertThat(state.nextEnd()).isEqualTo(200);
  }

  @Test
  void sizesFollowWritesRemovalsAndClearing() {
    long map = 198;
    long entry = 236;
    long expiry = 40;
    long counter = 180;
    call(on(Kind.PUT, "k", "1"));
    assertThat(call(on(Kind.PUT, "k", "123"))).isEqualTo(Outcome.of(true));
    call(on(Kind.PUT, "l", "1").withTtl(50));
    call(add(1));
    assertThat(state.look(on(Kind.SIZE, ""))).isEqualTo(Outcome.of(true, 2));
    assertThat(state.size()).isEqualTo(3);
    assertThat(new Inventory(state).maps())
        .containsExactly(new Inventory.MapSize("name", 2, map + 2 * entry + expiry));
    assertThat(state.growth(on(Kind.PUT, "k", "123456789"))).isEqualTo(8);
    assertThat(state.growth(on(Kind.PUT_IF_ABSENT, "k", "12345"))).isZero();

    assertThat(call(on(Kind.REMOVE, "k"))).isEqualTo(previous(true, "123"));
    assertThat(state.bytes()).isEqualTo(map + entry + expiry + counter);
    assertThat(call(on(Kind.CLEAR, "")).done()).isTrue();
    assertThat(state.bytes()).isEqualTo(counter);
    assertThat(state.nextEnd()).isEqualTo(Long.MAX_VALUE);
    assertThat(new Inventory(state).maps()).isEmpty();
  }

  @Test
  void entriesExpireByTheTimeOfTheLogWhichNeverGoesBack() {
    call(on(Kind.PUT, "short", "v").withTtl(50).at(100));
    call(on(Kind.PUT, "endless", "v").withTtl(Long.MAX_VALUE - 50).at(90));
    assertThat(state.time()).isEqualTo(100);
    for (Operation read : List.of(on(Kind.GET, "short"), on(Kind.SIZE, ""), on(Kind.ENTRIES, ""))) {
      assertThat(state.seesExpired(read, 149)).isFalse();
      assertThat(state.seesExpired(read, 150)).isTrue();
    }
    for (Operation read :
        List.of(on(Kind.GET, "endless"), on(Kind.GET, "no"), on(Kind.COUNT, ""))) {
      assertThat(state.seesExpired(read, 150)).isFalse();
    }
    apply(on(Kind.TIME, "").at(149));
    assertThat(get("short")).isNotNull();
    apply(on(Kind.TIME, "").at(150));
    assertThat(get("short")).isNull();
    assertThat(get("endless")).isNotNull();
  }

  @Test
  void countersAddAndCompare() {
    assertThat(call(add(5))).isEqualTo(Outcome.of(true, 5));
    assertThat(call(add(-2))).isEqualTo(Outcome.of(true, 3));
    assertThat(call(Operation.setIf("name", 5, 9)).done()).isFalse();
    assertThat(count()).isEqualTo(3);
    assertThat(call(Operation.setIf("name", 3, 9)).done()).isTrue();
    assertThat(new Inventory(state).counters()).containsExactly(new Inventory.Counter("name", 9));
  }

  @Test
  void aRepeatedRequestTakesEffectOnce() {
    Operation first = add(1).from(caller("a", 1));
    apply(first);
    apply(add(1).from(caller("a", 2)));
    assertThat(apply(first)).isEqualTo(Outcome.of(true, 1));
    apply(add(1).from(new Caller("a", 1, 3, 2)));
    assertThat(apply(first)).as("its outcome is forgotten").isEqualTo(Outcome.of(false));
    assertThat(apply(add(1).from(caller("a", 2)))).isEqualTo(Outcome.of(true, 2));
    assertThat(count()).isEqualTo(3);
  }

  @Test
  void aNodeThatWasGivenUpLearnsWhichRequestsCertainlyDidNotRun() {
    apply(add(1).from(caller("a", 2)));
    assertThat(apply(gone("a", 1)).done()).isTrue();
    assertThat(state.callers()).isEmpty();
    assertThat(apply(add(1).from(caller("a", 2)))).isEqualTo(Outcome.GONE);
    assertThat(apply(add(1).from(caller("a", 3)))).isEqualTo(Outcome.NOT_DONE);

    assertThat(apply(add(1).from(new Caller("a", 2, 1, 1)))).isEqualTo(Outcome.of(true, 2));
    assertThat(apply(gone("a", 1)).done()).as("a late verdict on the earlier life").isFalse();
    assertThat(apply(add(1).from(new Caller("a", 3, 1, 1)))).isEqualTo(Outcome.of(true, 3));
    assertThat(state.callers()).isEqualTo(Map.of("a", 3L));
    assertThat(apply(gone("stranger", 1)).done()).isFalse();
  }

  @Test
  void aLockPassesInOrderWithRisingTokens() {
    Caller a = caller("a", 1);
    Caller b = caller("b", 1);
    Caller c = caller("c", 1);
    assertThat(apply(lock(Kind.LOCK, a, 0).at(7))).isEqualTo(Outcome.of(true, BASE + 1));
    assertThat(apply(lock(Kind.LOCK, b, 0))).isEqualTo(Outcome.of(false));
    apply(lock(Kind.LOCK, c, 0));
    assertThat(new Inventory(state).locks())
        .containsExactly(new Inventory.Lock("name", "a", BASE + 1, 7, 2));
    assertThat(state.look(lock(Kind.HOLDER, a, 1))).isEqualTo(Outcome.of(true, BASE + 1));
    assertThat(state.look(lock(Kind.HOLDER, b, 1))).isEqualTo(Outcome.of(false));
    for (Operation other :
        List.of(lock(Kind.HOLDER, a, 2), lock(Kind.HOLDER, new Caller("a", 2, 1, 1), 1))) {
      assertThat(state.look(other).number()).isEqualTo(DataStateMachine.NOT_WAITING);
    }

    assertThat(apply(lock(Kind.UNLOCK, caller("a", 2), 1)).done()).isTrue();
    apply(gone("b", 1));
    assertThat(granted)
        .containsExactly(new Waiting("name", b, BASE + 4, 7), new Waiting("name", c, BASE + 5, 7));
    assertThat(apply(lock(Kind.UNLOCK, caller("c", 2), 1)).done()).isTrue();
    assertThat(state.held()).isEmpty();
    assertThat(apply(lock(Kind.UNLOCK, caller("c", 3), 1)).done()).isFalse();
  }

  @Test
  void givingUpEndsTheWaitButDoesNotReleaseAHeldLock() {
    apply(lock(Kind.LOCK, caller("a", 1), 0));
    apply(lock(Kind.LOCK, caller("b", 1), 0));
    assertThat(apply(lock(Kind.GIVE_UP, caller("b", 2), 1))).isEqualTo(Outcome.of(false));
    assertThat(apply(lock(Kind.UNLOCK, caller("b", 3), 1))).isEqualTo(Outcome.of(false));
    assertThat(apply(lock(Kind.GIVE_UP, caller("a", 2), 1))).isEqualTo(Outcome.of(true, BASE + 1));
    assertThat(state.waiting("name")).isZero();
    assertThat(granted).isEmpty();
  }

  @Test
  void aTimeEntryRaisesTheFenceBaseAndRecordsTheClockSkew() {
    assertThat(apply(Operation.recordClockSkew(30))).isEqualTo(Outcome.of(true));
    apply(Operation.raiseFenceBase(5_000));
    apply(Operation.raiseFenceBase(4_000));
    assertThat(state.fenceBase()).isEqualTo(5_000);
    assertThat(state.clockSkew()).isEqualTo(30);
    assertThat(call(on(Kind.LOCK, "")).number()).isEqualTo(5_004);
  }

  @Test
  void theHistoryRecordsWritesButNotLocks() {
    call(on(Kind.LOCK, "").at(10));
    assertThat(state.history().written()).isFalse();
    call(add(1).at(20));
    WriteHistory earlier = state.history();
    call(add(1));
    call(on(Kind.LOCK, "").at(30));
    state.reached(9);
    assertThat(state.history())
        .isEqualTo(new WriteHistory(new Mark(BASE, 3, 20), List.of(new Mark(BASE, 9, 30))));
    assertThat(state.history().contains(earlier)).isTrue();
    assertThat(earlier.contains(state.history())).isFalse();

    DataSummary behind = new DataSummary(earlier, 1, 0, 99, 0);
    DataSummary ahead = new DataSummary(state.history(), 1, 0, 20, 0);
    assertThat(List.of(behind.max(ahead), ahead.max(behind))).containsOnly(ahead);
  }

  @Test
  void dataThatIsLoadedWithoutAHistoryCountsAsWritten() {
    call(add(1));
    replica.load(snapshot(state).stream().skip(1).iterator());
    assertThat(replica.history().last()).isEqualTo(new Mark(BASE, 1, 0));
    replica.load(List.<Operation>of().iterator());
    assertThat(replica.history().written()).isFalse();
  }

  @Test
  void loadingASnapshotDiscardsEverythingElse() {
    List<Operation> empty = snapshot(state);
    call(on(Kind.PUT, "k", "v").at(5));
    call(add(1));
    call(on(Kind.LOCK, ""));
    apply(add(1).from(caller("b", 1)));
    apply(gone("b", 1));
    state.load(empty.iterator());
    assertThat(snapshot(state)).isEqualTo(empty);
  }

  @Test
  void largeDataIsSavedAndListedInParts() {
    for (String key : List.of("a", "b", "c")) {
      call(on(Kind.PUT, key, "x".repeat(140_000)));
    }
    List<List<Operation>> parts = new ArrayList<>();
    state.save(parts::add);
    assertThat(parts).hasSize(4);

    Operation request = Listing.first("name", true);
    Outcome page = state.look(request);
    assertThat(page.all()).hasSize(4);
    Outcome last = state.look(Listing.next(request, page));
    assertThat(last.all()).containsExactly(Bytes.ofText("c"), get("c"));
    assertThat(Listing.next(request, last)).isNull();
    assertThat(state.look(Listing.first("name", false)).size()).as("keys only").isEqualTo(3);
  }

  @Test
  void anIncomingSnapshotSharesOnlyEqualValues() {
    call(on(Kind.PUT, "k", "v"));
    Operation equal =
        new SnapshotRecord.MapEntry("name", Bytes.ofText("k"), Bytes.ofText("v"), 77).encode();
    assertThat(state.share(equal)).isEqualTo(equal);
    assertThat(state.share(equal).value()).isSameAs(get("k"));
    for (Operation other : List.of(on(Kind.IS_ENTRY, "k", "w"), on(Kind.IS_COUNTER, ""))) {
      assertThat(state.share(other)).isEqualTo(other);
    }
  }

  @Test
  void aWriteBeyondTheCapacityIsReplacedByItsRefusal() {
    Operation put = on(Kind.PUT, "k", "v").from(caller("a", 1));
    long needed = state.growth(put);
    PendingGrowth pending = new PendingGrowth();
    assertThat(Capacity.admit(put, state, needed, pending)).isSameAs(put);
    pending.add(on(Kind.PUT, "other", "v"), state);
    assertThat(Capacity.refused(put, apply(Capacity.admit(put, state, needed, pending)))).isTrue();
    assertThat(Capacity.refused(put, apply(put))).as("a late copy of the request").isTrue();
    assertThat(get("k")).isNull();
    assertThat(new Inventory(state).refusedWrites()).isEqualTo(1);
    assertThat(new Inventory(state).counters()).isEmpty();
  }

  @Test
  void operationsOfTheWrongKindAreRejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> state.look(add(1)));
    assertThatIllegalArgumentException().isThrownBy(() -> call(on(Kind.GET, "k")));
    assertThatIllegalArgumentException().isThrownBy(() -> state.load(List.of(add(1)).iterator()));
  }
}
