package io.gossip.member.internal;

/** Thrown when data to be stored or sent exceeds a protocol limit. */
public final class LimitExceeded extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final int size;
  private final int limit;

  /**
   * Creates an exception for a limit in bytes.
   *
   * @param what the subject of the message, such as "tags"
   * @param size the actual size in bytes
   * @param limit the limit in bytes
   */
  public LimitExceeded(String what, int size, int limit) {
    this(what, size, limit, "bytes");
  }

  /**
   * Creates an exception for a limit in the given unit.
   *
   * @param what the subject of the message
   * @param size the actual size
   * @param limit the limit
   * @param unit the unit, such as "keys"
   */
  public LimitExceeded(String what, int size, int limit, String unit) {
    super(what + " must not exceed " + limit + " " + unit + ", was " + size);
    this.size = size;
    this.limit = limit;
  }

  public int size() {
    return size;
  }

  public int limit() {
    return limit;
  }
}
