package io.gossip.shareddata.raft.model;

import io.gossip.member.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an operation.
 *
 * @param done false if the operation's condition was not met
 * @param number a counter's value, a map's size, or a lock's fencing token
 * @param value the map entry's value, before any change; {@code null} if there is none
 * @param all alternating keys and values
 */
public record Outcome(boolean done, long number, @Nullable Bytes value, List<Bytes> all) {
  /**
   * The response to a node that was declared failed. Its locks are released, and it is no longer
   * known whether the request was applied before.
   */
  public static final Outcome GONE = new Outcome(false, Long.MIN_VALUE, null, List.of());

  /** Like {@link #GONE}, but the request was certainly not applied and can be repeated. */
  public static final Outcome NOT_DONE = new Outcome(false, Long.MIN_VALUE + 1, null, List.of());

  /** The request was replaced by its refusal, and had no effect. */
  public static final Outcome REFUSED = new Outcome(false, Long.MIN_VALUE + 2, null, List.of());

  public static Outcome of(boolean done) {
    return new Outcome(done, 0, null, List.of());
  }

  public static Outcome of(boolean done, long number) {
    return new Outcome(done, number, null, List.of());
  }

  public static Outcome of(@Nullable Bytes value) {
    return new Outcome(value != null, 0, value, List.of());
  }

  /** The size of its keys and values. */
  public long size() {
    long bytes = value == null ? 0 : value.length();
    for (Bytes each : all) {
      bytes += each.length();
    }
    return bytes;
  }

  public void write(ByteWriter out) {
    out.flag(done).number(number).optional(value).all(all, ByteWriter::bytes);
  }

  public static Outcome read(ByteReader in) {
    return new Outcome(in.flag(), in.number(), in.optional(), in.all(ByteReader::bytes));
  }
}
