package io.gossip.core.protocol.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.UserMessage;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Lane;
import io.gossip.member.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LanesTest {
  private final Lanes lanes = new Lanes();
  private final Encoded message = Fixture.ENCODER.encode(new UserMessage(Bytes.EMPTY));

  @Test
  void aLaneIsFullWhile4096MessagesAreUnsent() {
    assertFalse(lanes.full(Lane.EVENT));
    for (int i = 0; i < 4_096; i++) {
      lanes.add(Lane.EVENT, message);
    }
    assertTrue(lanes.full(Lane.EVENT));
    assertEquals(List.of(message), lanes.take(0, message.size(), 4, false));
    assertFalse(lanes.full(Lane.EVENT));
  }

  @Test
  void aMessageThatIsRemovedByItsKeyIsNotSent() {
    lanes.queue(Lane.EVENT).remove(lanes.add(Lane.EVENT, message));
    lanes.queue(Lane.INTENT).remove(lanes.addLeave("member", message));
    assertEquals(List.of(), lanes.take(0, 1_400, 4, true));
  }

  @Test
  void aClearedLaneSendsNothing() {
    lanes.add(Lane.EVENT, message);
    lanes.clear(Lane.EVENT);
    assertEquals(List.of(), lanes.take(0, 1_400, 4, true));
  }

  @Test
  void theNewestOfEquallyOftenSentMessagesComesFirst() {
    List<Encoded> events = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      events.add(new Encoded(new UserMessage(Bytes.ofText("e" + i)), new byte[10]));
      lanes.add(Lane.EVENT, "e" + i, events.get(i));
    }
    for (int i : List.of(0, 2, 1)) {
      lanes.queue(Lane.EVENT).sent("e" + i, events.get(i), 1, 4);
    }
    assertEquals(
        List.of(events.get(2), events.get(1), events.get(0)), lanes.take(0, 1_400, 4, true));
  }
}
