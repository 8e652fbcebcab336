package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.SerfPushPull;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.LatestEvent;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.member.Bytes;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The layout of an event's ID, as Wire protocol describes it. */
class EventIdCodecTest {
  private static final EventId ID = new EventId(0xfedc_ba98L, 5, 2);

  /** CC false, LTime 9, Name "e" and Payload "x". */
  private static final String FIELDS =
      "a24343c2 a54c54696d6509 a44e616d65a165 a75061796c6f6164a178";

  private final SerfCodec codec = new SerfCodec();

  private static Bytes event(String id) {
    return Bytes.ofHex(("0385" + FIELDS + "a25f65" + id).replace(" ", ""));
  }

  private static SerfPushPull state(int senders) {
    List<Slot> slots = List.of(new Slot(0, 9, List.of(new Event("e", Bytes.ofText("x"), 3, ID))));
    return new SerfPushPull(
        1,
        List.of(),
        List.of(),
        10,
        1,
        1,
        slots,
        Collections.nCopies(senders, new LatestEvent(7, ID)));
  }

  @Test
  void anIdFollowsTheFieldsOfSerf() throws DecodeException {
    UserEvent event = new UserEvent(9, "e", Bytes.ofText("x"), false, ID);

    assertEquals(event("93 cefedcba98 05 02"), codec.encode(event));
    assertEquals(event, codec.read(codec.encode(event)));
  }

  @Test
  void anIdOfAnotherLengthIsMalformed() {
    assertEquals(
        DropReason.MALFORMED,
        assertThrows(DecodeException.class, () -> codec.read(event("92 01 05"))).reason());
  }

  @Test
  void aPushPullCarriesIdsAndSendersUpToTheLimit() throws DecodeException {
    SerfPushPull largest = state(WireLimits.SERF_SENDERS);
    assertEquals(largest, codec.read(codec.encode(largest)));

    Bytes larger = codec.encode(state(WireLimits.SERF_SENDERS + 1));
    assertEquals(
        DropReason.TOO_MANY,
        assertThrows(DecodeException.class, () -> codec.read(larger)).reason());
  }
}
