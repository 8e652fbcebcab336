package io.gossip.core.message.serf;

import java.util.ArrayList;
import java.util.List;

/**
 * The user events that a vertx-gossip peer has in a range of Lamport times, so that another peer
 * can send those that it lacks. The range is divided into blocks of equal length.
 *
 * @param member the sender's name
 * @param until the end of the range, which is excluded
 */
public record EventSummary(String member, long from, long until, List<Block> blocks)
    implements SerfMessage {
  public static final int MAX_BLOCKS = 32;

  /**
   * The events of a block.
   *
   * @param count their number, in which equal events count once, as they do in Serf
   * @param hash the sum of the hashes of the counted events
   * @param senders the sum of a hash of each event's sender; 0 if no event has an ID
   */
  public record Block(int count, long hash, long senders) {}

  /** Summarizes the events from one Lamport time up to another. */
  @FunctionalInterface
  public interface Summarizer {
    Block summarize(long from, long until);
  }

  public EventSummary {
    if (from < 0 || until <= from) {
      throw new IllegalArgumentException(
          "from must be at least 0 and less than until (" + until + "), was " + from);
    }
    if (blocks.isEmpty() || blocks.size() > MAX_BLOCKS) {
      throw new IllegalArgumentException(
          "blocks must have 1 to " + MAX_BLOCKS + " entries, had " + blocks.size());
    }
    blocks = List.copyOf(blocks);
  }

  /** Summarizes a range in as many blocks as possible. */
  public static EventSummary of(String member, long from, long until, Summarizer events) {
    int count = (int) Math.min(MAX_BLOCKS, until - from);
    List<Block> blocks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      blocks.add(events.summarize(start(from, until, count, i), start(from, until, count, i + 1)));
    }
    return new EventSummary(member, from, until, blocks);
  }

  /** The first Lamport time of a block. After the last block, this is {@link #until}. */
  public long start(int block) {
    return start(from, until, blocks.size(), block);
  }

  private static long start(long from, long until, int count, int block) {
    long length = until - from;
    return from + length / count * block + Math.min(block, length % count);
  }

  @Override
  public void deliverTo(Receiver receiver) {
    receiver.onEventSummary(this);
  }
}
