package io.gossip.core.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.core.message.serf.EventSummary;
import io.gossip.core.message.serf.EventSummary.Block;
import io.gossip.member.Bytes;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The layout of an event summary, as Wire protocol describes it. */
class EventSummaryCodecTest {
  static final EventSummary SUMMARY =
      new EventSummary("a", 5, 9, List.of(new Block(2, -1, 7), new Block(0, 0, 0)));

  /** The text "EventSummary". */
  private static final String KEY = "ac4576656e7453756d6d617279";

  private final SerfCodec codec = new SerfCodec();

  /** Serf's type 2, and a map with one key. */
  private static Bytes summary(String values) {
    return hex("0281" + KEY + values);
  }

  private static Bytes hex(String digits) {
    return Bytes.ofHex(digits.replace(" ", ""));
  }

  @Test
  void aSummaryIsTwoArrays() throws DecodeException {
    String senders = "b3" + HexFormat.of().formatHex("EventSummarySenders".getBytes(UTF_8));
    Bytes bytes = hex("0282" + KEY + "97 a161 05 09 02ff 0000" + senders + "92 07 00");

    assertEquals(bytes, codec.encode(SUMMARY));
    assertEquals(SUMMARY, codec.read(bytes));
  }

  @Test
  void theBlocksOfTheLargestRangeCoverIt() throws DecodeException {
    EventSummary largest =
        EventSummary.of(
            "a", 0, Long.MAX_VALUE, (from, until) -> new Block(1, Long.MIN_VALUE, Long.MIN_VALUE));

    assertEquals(largest, codec.read(codec.encode(largest)));
    assertEquals(0, largest.start(0));
    assertEquals(Long.MAX_VALUE, largest.start(EventSummary.MAX_BLOCKS));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "no block, 93 a161 05 09, MALFORMED",
    "half a block, 94 a161 05 09 02, MALFORMED",
    "no senders, 95 a161 05 09 02ff, MALFORMED",
    "an empty range, 95 a161 05 05 0000, OUT_OF_RANGE"
  })
  void anInvalidSummaryIsDropped(String fault, String values, DropReason reason) {
    assertEquals(
        reason, assertThrows(DecodeException.class, () -> codec.read(summary(values))).reason());
  }

  @Test
  void aSummaryWithTooManyBlocksIsDropped() {
    Bytes bytes = summary("dc0045 a161 00 7f" + "0000".repeat(33));

    assertEquals(
        DropReason.TOO_MANY, assertThrows(DecodeException.class, () -> codec.read(bytes)).reason());
  }
}
