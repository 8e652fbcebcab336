package io.gossip.wire;

import io.gossip.message.serf.EventSummary;
import io.gossip.message.serf.EventSummary.Block;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes an {@link EventSummary} as the only key of a Serf push/pull. Earlier releases skip the
 * key and read an empty state, where a new message type would count as malformed.
 */
final class EventSummaryCodec {
  static final String KEY = "EventSummary";

  /** The member, both ends of the range, and then the count and the hash of each block. */
  private static final int HEADER_VALUES = 3;

  private EventSummaryCodec() {}

  static void write(EventSummary summary, MsgpackWriter out) {
    out.octet(SerfType.PUSH_PULL).mapHeader(1);
    out.text(KEY).arrayHeader(HEADER_VALUES + 2 * summary.blocks().size());
    out.text(summary.member()).unsigned(summary.from()).unsigned(summary.until());
    for (Block block : summary.blocks()) {
      out.unsigned(block.count()).signed(block.hash());
    }
  }

  /** Reads the value of {@link #KEY}. */
  static EventSummary read(MsgpackReader in) throws DecodeException {
    int values = in.arrayHeader() - HEADER_VALUES;
    if (values <= 0 || values % 2 != 0) {
      throw new DecodeException(DropReason.MALFORMED);
    }
    if (values > 2 * EventSummary.MAX_BLOCKS) {
      throw new DecodeException(DropReason.TOO_MANY);
    }
    String member = in.name(WireLimits.NAME);
    long from = in.unsigned(Long.MAX_VALUE);
    long until = in.unsigned(Long.MAX_VALUE);
    if (until <= from) {
      throw new DecodeException(DropReason.OUT_OF_RANGE);
    }
    List<Block> blocks = new ArrayList<>();
    for (int left = values / 2; left > 0; left--) {
      blocks.add(new Block((int) in.unsigned(Integer.MAX_VALUE), in.number()));
    }
    return new EventSummary(member, from, until, blocks);
  }
}
