package io.gossip.shareddata.raft.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Operation.Paging;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Older nodes read the operations of this one from the network, and from disk after a rollback. */
class ReleasedOperationsTest {
  private static final Bytes KEY = Bytes.ofText("k");
  private static final Bytes VALUE = Bytes.ofText("v");
  private static final Bytes OLD = Bytes.ofText("e");

  private static final Map<String, Operation> OPERATIONS =
      Map.ofEntries(
          entry("get", Operation.of(Kind.GET, "m", KEY)),
          entry("size", Operation.of(Kind.SIZE, "m")),
          entry("entries", Operation.entries("m", Paging.ENTRIES, null)),
          entry("next-keys", Operation.entries("m", Paging.KEYS, KEY)),
          entry("put", store(Kind.PUT).from(new Caller("a", 2, 4, 3)).at(99)),
          entry("put-if-absent", store(Kind.PUT_IF_ABSENT)),
          entry("replace", store(Kind.REPLACE)),
          entry("replace-if", store(Kind.REPLACE_IF).expecting(OLD)),
          entry("remove", Operation.of(Kind.REMOVE, "m", KEY)),
          entry("remove-if", Operation.of(Kind.REMOVE_IF, "m", KEY).expecting(OLD)),
          entry("clear", Operation.of(Kind.CLEAR, "m")),
          entry("count", Operation.of(Kind.COUNT, "c")),
          entry("add", Operation.add("c", -5)),
          entry("set-if", Operation.setIf("c", 5, 9)),
          entry("lock", Operation.of(Kind.LOCK, "l")),
          entry("holder", Operation.holder("l", 7)),
          entry("give-up", Operation.giveUp("l", 7)),
          entry("unlock", Operation.unlock("l", 7)),
          entry("time", Operation.of(Kind.TIME, "")),
          entry("clock-skew", Operation.recordClockSkew(30)),
          entry("fence-base", Operation.raiseFenceBase(5_000)),
          entry("gone", Operation.gone("a", 2)),
          entry("batch", Operation.of(Kind.BATCH, "").with(Bytes.ofText("b"))));

  @Test
  void eachOperationHasTheReleasedBytes() {
    OPERATIONS.forEach(
        (name, operation) -> {
          assertThat(released(name)).as(name).containsExactly(hex(operation));
          assertThat(decode(hex(operation))).isEqualTo(operation);
        });
  }

  @Test
  void aSnapshotHasTheReleasedBytes() {
    DataStateMachine state = new DataStateMachine(1_000, lock -> {});
    Operation lock = Operation.of(Kind.LOCK, "l");
    state.apply(1, Operation.recordClockSkew(30).at(100));
    state.apply(2, lock.from(new Caller("a", 2, 5, 4)).at(110));
    state.apply(3, lock.from(new Caller("b", 3, 6, 6)).at(120));
    state.apply(4, store(Kind.PUT).withTtl(500).from(new Caller("a", 2, 7, 4)).at(130));
    state.apply(5, Operation.add("c", 9).from(new Caller("c", 4, 8, 8)).at(140));
    state.apply(6, Operation.gone("c", 4).at(150));

    assertThat(snapshot(state)).isEqualTo(released("snapshot"));
  }

  @Test
  void aReleasedSnapshotIsLoadedWithoutLoss() {
    DataStateMachine state = new DataStateMachine(1_000, lock -> {});

    state.load(released("snapshot").stream().map(ReleasedOperationsTest::decode).iterator(), 6);

    assertThat(snapshot(state)).isEqualTo(released("snapshot"));
  }

  @Test
  void theGroupSizeOccupiesOnlyTheKeyOfATimeRecord() {
    Operation entry = Operation.recordGroupSize(new GroupSize(2, 5));
    DataStateMachine state = new DataStateMachine(0, lock -> {});
    state.apply(1, entry);

    Bytes size = Bytes.ofHex("0205");
    Bytes noWrites = Bytes.ofHex("0000");
    assertThat(entry).isEqualTo(Operation.of(Kind.TIME, "size", size));
    assertThat(snapshot(state))
        .containsExactly(hex(Operation.of(Kind.TIME, "", size).with(noWrites)));
  }

  @Test
  void everyKindIsRecorded() {
    Stream<Operation> saved = released("snapshot").stream().map(ReleasedOperationsTest::decode);

    assertThat(Stream.concat(OPERATIONS.values().stream(), saved).map(Operation::kind))
        .contains(Kind.values());
  }

  @Test
  void anOperationHasOnlyTheFieldsOfItsKind() {
    assertThatIllegalStateException()
        .isThrownBy(() -> Operation.add("c", 1).withTtl(5))
        .withMessage("ADD has no TTL");
  }

  private static Operation store(Kind kind) {
    return Operation.of(kind, "m", KEY).with(VALUE).withTtl(50);
  }

  private static List<String> snapshot(DataStateMachine state) {
    List<String> records = new ArrayList<>();
    state.save(part -> part.forEach(each -> records.add(hex(each))));
    return records;
  }

  private static String hex(Operation operation) {
    ByteWriter out = new ByteWriter();
    operation.write(out);
    return out.done().hex();
  }

  private static Operation decode(String hex) {
    return Operation.read(new ByteReader(Bytes.ofHex(hex)));
  }

  private static List<String> released(String name) {
    try (InputStream in = Operation.class.getResourceAsStream("released-operations.csv")) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith(name + ","))
          .map(line -> line.substring(name.length() + 1))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
