package io.gossip.shareddata.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Fragments;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Host;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fragments and receipts of large messages, which nodes of earlier releases also exchange. */
class LargeMessagesTest {
  private static Bytes random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  @Test
  void aFragmentHasTheIdItsIndexTheCountAndItsContent() {
    assertEquals(
        "07" + "00" + "01" + "020161",
        Fragments.of(new ByteWriter().text("a"), 7).get(0).done().hex());
  }

  @ParameterizedTest
  @CsvSource({"10, 1", "524285, 1", "524286, 2", "1200000, 3"})
  void fragmentsAreReassembledInReverseOrder(int valueBytes, int count) {
    ByteWriter message = new ByteWriter().bytes(random(valueBytes));
    List<ByteWriter> parts = Fragments.of(message, 7);
    Fragments receiver = new Fragments();

    assertEquals(count, parts.size());
    for (int i = count - 1; i > 0; i--) {
      assertNull(receiver.received(parts.get(i).done()));
    }
    assertEquals(message.done(), receiver.received(parts.get(0).done()));
  }

  @Test
  void senderAndReceiverUseTheDocumentedReceipt() {
    Host host = new SimulatedCluster(1).start(1).get(0);
    List<Bytes> sent = new ArrayList<>();
    Outbox outbox =
        new Outbox(
            host,
            (node, bytes) -> sent.add(bytes.done()),
            Runnable::run,
            () -> false,
            message -> {});
    outbox.send(
        "other",
        new ControlMessage.Request(SimulatedCluster.put("k", 0).with(random(40_000)), 1, null));
    Bytes request = sent.get(0);
    int receipt = 31 * Arrays.hashCode(request.slice(0, 1_024).toArray()) + request.length();

    outbox.acknowledge("other", request);
    assertEquals(new ControlMessage.Receipt(receipt), ControlMessage.decode(sent.get(1)).message());
    assertEquals(request.length(), outbox.backlog("other"));
    outbox.acknowledged("other", receipt);
    assertEquals(0, outbox.backlog("other"));
  }
}
