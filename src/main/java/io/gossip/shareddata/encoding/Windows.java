package io.gossip.shareddata.encoding;

import io.gossip.member.Bytes;

/**
 * How Raft and PostgreSQL store the increments that expire: each window is an entry of one map,
 * with its count as a {@code Long}.
 */
public final class Windows {
  public static final String MAP = "__vertx.gossip.windows";

  /** The value of a new window. Its last eight bytes are the count. */
  public static final Bytes FIRST = Values.encode(1L);

  private Windows() {}

  public static Bytes key(String name) {
    return Values.encode(name);
  }

  public static long count(Bytes value) {
    return Values.<Long>decode(value);
  }
}
