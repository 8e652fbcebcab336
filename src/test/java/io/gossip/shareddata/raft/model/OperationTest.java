package io.gossip.shareddata.raft.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationTest {
  @Test
  void similarNeighborsKeepTheirOwnTexts() {
    // The characters of the first name are the UTF-8 bytes of the second.
    List<Operation> written =
        List.of(
            operation(Kind.PUT, "a@1", "Ã¤"),
            operation(Kind.GET, "a@1", "ä"),
            operation(Kind.GET, "a@2", "ab"),
            operation(Kind.ADD, "a@2", "ab"),
            operation(Kind.PUT, "a@22", ""));

    assertEquals(written, Operation.readAll(new ByteReader(encode(written))));
  }

  /** Otherwise each stored value would keep a whole network frame in memory. */
  @Test
  void readOperationsShareNoMemoryWithTheirMessage() {
    List<Operation> written = List.of(operation(Kind.PUT, "a@1", "map"));
    byte[] message = encode(written).toArray();

    List<Operation> read = Operation.readAll(new ByteReader(Bytes.wrap(message)));
    Arrays.fill(message, (byte) 0);

    assertEquals(written, read);
  }

  private static Operation operation(Kind kind, String node, String name) {
    return Operation.of(kind, name, Bytes.ofText("key"))
        .with(Bytes.ofText("value"))
        .from(new Caller(node, 1, 2, 1));
  }

  private static Bytes encode(List<Operation> operations) {
    return new ByteWriter().all(operations, (out, each) -> each.write(out)).done();
  }

  @Test
  void aSavedOutcomeSharesALargeValueAndIsWrittenWithIt() {
    Bytes value = Bytes.ofText("v".repeat(1_000));
    SnapshotRecord.Answer answer = new SnapshotRecord.Answer("a", 7, Outcome.of(value));
    Operation saved = answer.encode();
    assertThat(saved.value().length()).isLessThan(10);
    assertThat(SnapshotRecord.Answer.decode(saved).outcome().value()).isSameAs(value);

    ByteWriter outcome = new ByteWriter();
    answer.outcome().write(outcome);
    ByteWriter written = new ByteWriter();
    saved.write(written);
    Operation read = Operation.read(new ByteReader(written.done()));
    assertThat(read)
        .isEqualTo(Operation.of(Operation.Kind.IS_ANSWER, "a").with(outcome.done()).numbers(7, 0));
    assertThat(SnapshotRecord.Answer.decode(read)).isEqualTo(answer);
  }
}
