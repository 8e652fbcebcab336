package io.gossip.core.wire;

import io.gossip.core.message.serf.EventSummary;
import io.gossip.core.message.serf.EventSummary.Block;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes an {@link EventSummary} as a Serf push/pull with keys of its own. A member that skips
 * them reads an empty state, where a new message type would count as malformed.
 */
final class EventSummaryCodec {
  static final String KEY = "EventSummary";

  /** Follows {@link #KEY} with {@link Block#senders} of each block. */
  private static final String SENDERS = "EventSummarySenders";

  /** The member, both ends of the range, and then the count and the hash of each block. */
  private static final int HEADER_VALUES = 3;

  private EventSummaryCodec() {}

  static void write(EventSummary summary, MsgpackWriter out) {
    out.octet(SerfType.PUSH_PULL).mapHeader(2);
    out.text(KEY).arrayHeader(HEADER_VALUES + 2 * summary.blocks().size());
    out.text(summary.member()).unsigned(summary.from()).unsigned(summary.until());
    for (Block block : summary.blocks()) {
      out.unsigned(block.count()).signed(block.hash());
    }
    out.text(SENDERS).arrayHeader(summary.blocks().size());
    summary.blocks().forEach(block -> out.signed(block.senders()));
  }

  /** Reads the value of {@link #KEY}, which so many further keys follow. */
  static EventSummary read(MsgpackReader in, int furtherKeys) throws DecodeException {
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
      blocks.add(new Block((int) in.unsigned(Integer.MAX_VALUE), in.number(), 0));
    }
    if (furtherKeys == 0 || !in.key().equals(SENDERS) || in.arrayHeader() != blocks.size()) {
      throw new DecodeException(DropReason.MALFORMED);
    }
    for (int i = 0; i < blocks.size(); i++) {
      blocks.set(i, new Block(blocks.get(i).count(), blocks.get(i).hash(), in.number()));
    }
    return new EventSummary(member, from, until, blocks);
  }
}
