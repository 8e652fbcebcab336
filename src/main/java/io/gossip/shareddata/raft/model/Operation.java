package io.gossip.shareddata.raft.model;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.SnapshotRecord.Answer;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a map, lock or counter. Writes go through the log and carry their caller and
 * request number, by which the state machine deduplicates them.
 *
 * <p>All kinds share one layout on the wire and on disk, with two numbers whose meaning depends on
 * the kind. Each kind has a factory and accessors that name them, and the kinds that occur only in
 * snapshots have a {@link SnapshotRecord}.
 */
public final class Operation {
  private static final Operation BLANK = of(Kind.PUT, "");

  private static final Bytes REFUSABLE = Bytes.ofHex("01");

  // The names of the TIME entries that carry a number
  private static final String CLOCK = "clock";
  private static final String FENCE = "fence";
  private static final String GROUP_SIZE = "size";

  /** The encoding contains the name of the kind, so no constant may be renamed. */
  public enum Kind {
    // Maps
    GET,
    SIZE,
    ENTRIES,
    PUT,
    PUT_IF_ABSENT,
    REPLACE,
    REPLACE_IF,
    REMOVE,
    REMOVE_IF,
    CLEAR,
    // Counters
    COUNT,
    ADD,
    SET_IF,
    // Locks
    HOLDER,
    LOCK,
    GIVE_UP,
    UNLOCK,
    // Entries that the leader creates
    TIME,
    GONE,
    BATCH,
    // Parts of a snapshot
    IS_ENTRY,
    IS_COUNTER,
    IS_WAITING,
    IS_CALLER,
    IS_ANSWER,
    IS_GONE;

    /** Whether it may store a value in a map. */
    public boolean stores() {
      return this == PUT || this == PUT_IF_ABSENT || this == REPLACE || this == REPLACE_IF;
    }

    private boolean takesCounterOrLock() {
      return this == ADD || this == SET_IF || this == LOCK;
    }

    public boolean concernsLock() {
      return this == HOLDER || this == LOCK || this == GIVE_UP || this == UNLOCK;
    }

    public boolean changesMap() {
      return stores() || this == REMOVE || this == REMOVE_IF || this == CLEAR;
    }

    /** Whether its log entry may change a map or a counter. */
    public boolean changesData() {
      return changesMap() || this == ADD || this == SET_IF || this == BATCH;
    }

    /** Whether it only reads, and so needs no log entry. */
    public boolean reads() {
      return this == GET || this == SIZE || this == ENTRIES || this == COUNT || this == HOLDER;
    }
  }

  /**
   * The identity of a request.
   *
   * @param node the ID of the calling node
   * @param life rises each time the node is declared failed; requests of an earlier life are
   *     refused
   * @param number the number of the request in this life, from 1
   * @param oldest the oldest request that the node still waits for; earlier outcomes can be
   *     forgotten
   */
  public record Caller(String node, long life, long number, long oldest) {
    public static final Caller NONE = new Caller("", 0, 0, 0);

    /** Whether the leader has created the entry itself. */
    public boolean isLeader() {
      return node.isEmpty();
    }
  }

  /** What the pages of an {@code ENTRIES} request contain. */
  public enum Paging {
    ENTRIES(1),
    KEYS(2);

    private final long code;

    Paging(long code) {
      this.code = code;
    }
  }

  private final Kind kind;
  private final Caller caller;
  private final long time;
  private final String name;
  private final Bytes key;
  private final Bytes value;
  private final Bytes expected;
  private final long first;
  private final long second;

  Operation(
      Kind kind,
      Caller caller,
      long time,
      String name,
      Bytes key,
      Bytes value,
      Bytes expected,
      long first,
      long second) {
    this.kind = kind;
    this.caller = caller;
    this.time = time;
    this.name = name;
    this.key = key;
    this.value = value;
    this.expected = expected;
    this.first = first;
    this.second = second;
  }

  // Every kind

  /** An operation on a whole map, a counter or a lock. */
  public static Operation of(Kind kind, String name) {
    return of(kind, name, Bytes.EMPTY);
  }

  /** An operation on one entry of a map. */
  public static Operation of(Kind kind, String name, Bytes key) {
    return new Operation(kind, Caller.NONE, 0, name, key, Bytes.EMPTY, Bytes.EMPTY, 0, 0);
  }

  public Kind kind() {
    return kind;
  }

  /** Identifies the request; {@link Caller#NONE} for the entries that a leader adds itself. */
  public Caller caller() {
    return caller;
  }

  /** Epoch milliseconds on the leader that accepted it. */
  public long time() {
    return time;
  }

  /** The name of the map, lock or counter; for {@code GONE}, the node. */
  public String name() {
    return name;
  }

  /** The map key, or an encoded {@link GroupSize}; empty for other operations. */
  public Bytes key() {
    return key;
  }

  /** The value to write; for {@code BATCH}, its encoded operations. */
  public Bytes value() {
    return value;
  }

  /** The value that {@code REPLACE_IF} and {@code REMOVE_IF} compare with. */
  public Bytes expected() {
    return expected;
  }

  public Operation with(Bytes written) {
    return new Operation(kind, caller, time, name, key, written, expected, first, second);
  }

  public Operation expecting(Bytes old) {
    return new Operation(kind, caller, time, name, key, value, old, first, second);
  }

  public Operation from(Caller asking) {
    return new Operation(kind, asking, time, name, key, value, expected, first, second);
  }

  public Operation at(long now) {
    return new Operation(kind, caller, now, name, key, value, expected, first, second);
  }

  /**
   * Marks a write to a counter or a {@code LOCK}. A leader of 0.9.0 applies {@code maxDataBytes}
   * only to those that have the mark.
   */
  public Operation refusable() {
    return kind.takesCounterOrLock() ? expecting(REFUSABLE) : this;
  }

  public boolean isRefusable() {
    return kind.stores() || kind.takesCounterOrLock();
  }

  // Maps

  /** Lets the stored value expire after the given time; 0 for never. */
  public Operation withTtl(long millis) {
    require(kind.stores(), "TTL");
    return numbers(millis, 0);
  }

  public long ttlMillis() {
    require(kind.stores(), "TTL");
    return first;
  }

  /**
   * Stores the value if the key has none. Otherwise it adds 1 to the number in the last eight bytes
   * of the stored value, and keeps its expiry. The outcome has the resulting value.
   *
   * <p>It is a {@code PUT_IF_ABSENT} with a flag, which is how stored logs have it.
   */
  public static Operation countInEntry(String map, Bytes key, Bytes first, long ttlMillis) {
    return of(Kind.PUT_IF_ABSENT, map, key).with(first).numbers(ttlMillis, 1);
  }

  public boolean countsInEntry() {
    return kind == Kind.PUT_IF_ABSENT && second == 1;
  }

  /** Reads an entry, or else the entry with the same key in another map. */
  public static Operation getOr(String map, Bytes key, String otherMap) {
    return of(Kind.GET, map, key).expecting(Bytes.ofText(otherMap));
  }

  /** The map that a {@code GET} reads if its own has no entry; empty if there is none. */
  public String otherMap() {
    require(kind == Kind.GET, "other map");
    return expected.text();
  }

  /**
   * Asks the leader to merge a change into a session. It is a {@code REPLACE_IF} with a flag, whose
   * expected value never matches. A leader that logs it unchanged thus returns the present entry.
   */
  public static Operation mergeSession(Bytes key, SessionChange change) {
    return of(Kind.REPLACE_IF, StoredSession.MAP, key)
        .expecting(change.encodeBefore())
        .with(change.encodeAfter())
        .numbers(0, 1);
  }

  public boolean mergesSession() {
    return kind == Kind.REPLACE_IF && second == 1;
  }

  public SessionChange sessionChange() {
    require(mergesSession(), "session change");
    return SessionChange.decode(expected, value);
  }

  /** Reads the page of a map that follows the key, or the first page without one. */
  public static Operation entries(String map, Paging paging, @Nullable Bytes after) {
    return of(Kind.ENTRIES, map, after == null ? Bytes.EMPTY : after)
        .numbers(paging.code, after == null ? 0 : 1);
  }

  public Paging paging() {
    require(kind == Kind.ENTRIES, "paging");
    return first == Paging.KEYS.code ? Paging.KEYS : Paging.ENTRIES;
  }

  /** The key that the page follows; {@code null} for the first page. */
  public @Nullable Bytes afterKey() {
    require(kind == Kind.ENTRIES, "paging");
    return second == 1 ? key : null;
  }

  // Counters

  public static Operation add(String counter, long increment) {
    return of(Kind.ADD, counter).numbers(increment, 0);
  }

  public long increment() {
    require(kind == Kind.ADD, "increment");
    return first;
  }

  public static Operation setIf(String counter, long expectedCount, long newCount) {
    return of(Kind.SET_IF, counter).numbers(expectedCount, newCount);
  }

  public long expectedCount() {
    require(kind == Kind.SET_IF, "expected count");
    return first;
  }

  public long newCount() {
    require(kind == Kind.SET_IF, "new count");
    return second;
  }

  // Locks

  /** Asks whether the caller's {@code LOCK} request with this number holds the lock. */
  public static Operation holder(String lock, long lockRequest) {
    return of(Kind.HOLDER, lock).numbers(lockRequest, 0);
  }

  /** Takes a {@code LOCK} request out of the queue, unless it has got the lock. */
  public static Operation giveUp(String lock, long lockRequest) {
    return of(Kind.GIVE_UP, lock).numbers(lockRequest, 0);
  }

  /** Takes a {@code LOCK} request out of the queue, and releases the lock if it has got it. */
  public static Operation unlock(String lock, long lockRequest) {
    return of(Kind.UNLOCK, lock).numbers(lockRequest, 0);
  }

  /** The number of the {@code LOCK} request that this operation refers to. */
  public long lockRequest() {
    require(kind.concernsLock() && kind != Kind.LOCK, "lock request");
    return first;
  }

  // Entries that the leader creates

  /** A {@code TIME} entry that records how far the time of the log is ahead of the clocks. */
  public static Operation recordClockSkew(long millis) {
    return of(Kind.TIME, CLOCK).numbers(0, millis);
  }

  public boolean recordsClockSkew() {
    return kind == Kind.TIME && name.equals(CLOCK);
  }

  public long clockSkew() {
    require(recordsClockSkew(), "clock skew");
    return second;
  }

  /** A {@code TIME} entry after which all fencing tokens are above the base. */
  public static Operation raiseFenceBase(long base) {
    return of(Kind.TIME, FENCE).numbers(base, 0);
  }

  /** The base that a {@code TIME} entry sets; 0 if it sets none. */
  public long fenceBase() {
    require(kind == Kind.TIME, "fence base");
    return first;
  }

  /** A {@code TIME} entry that stores the size of the group in its key. */
  public static Operation recordGroupSize(GroupSize size) {
    return of(Kind.TIME, GROUP_SIZE, size.encode());
  }

  public boolean recordsGroupSize() {
    return kind == Kind.TIME && name.equals(GROUP_SIZE);
  }

  public GroupSize groupSize() {
    require(recordsGroupSize(), "group size");
    return GroupSize.decode(key);
  }

  /** Ends the lives of a node up to the given one, and releases its locks. */
  public static Operation gone(String node, long life) {
    return of(Kind.GONE, node).numbers(life, 0);
  }

  public long endedLife() {
    require(kind == Kind.GONE, "ended life");
    return first;
  }

  private void require(boolean present, String field) {
    if (!present) {
      throw new IllegalStateException(kind + " has no " + field);
    }
  }

  // The layout

  long first() {
    return first;
  }

  long second() {
    return second;
  }

  Operation numbers(long one, long other) {
    return new Operation(kind, caller, time, name, key, value, expected, one, other);
  }

  public void write(ByteWriter out) {
    out.text(kind.name())
        .text(caller.node)
        .number(caller.life)
        .number(caller.number)
        .number(caller.oldest)
        .number(time)
        .text(name)
        .bytes(key);
    if (Answer.sharesValue(this)) {
      out.bytes(Answer.written(Answer.decode(this).outcome())).bytes(Bytes.EMPTY);
    } else {
      out.bytes(value).bytes(expected);
    }
    out.number(first).number(second);
  }

  public static Operation read(ByteReader in) {
    return read(in, BLANK);
  }

  /** Reads a list of operations. Neighbors often have the same texts, and then share them. */
  public static List<Operation> readAll(ByteReader in) {
    Operation[] previous = {BLANK};
    return in.all(each -> previous[0] = read(each, previous[0]));
  }

  private static Operation read(ByteReader in, Operation similar) {
    return new Operation(
        Kind.valueOf(in.text(similar.kind.name())),
        new Caller(in.text(similar.caller.node), in.number(), in.number(), in.number()),
        in.number(),
        in.text(similar.name),
        in.bytes(),
        in.bytes(),
        in.bytes(),
        in.number(),
        in.number());
  }

  /** The approximate size in bytes. */
  public int size() {
    return 64 + name.length() + key.length() + value.length() + expected.length();
  }

  /** Like {@link #size}, but in the heap, where large values take more. */
  public long heapBytes() {
    return 64 + HeapSize.of(name) + HeapSize.of(key) + HeapSize.of(value) + HeapSize.of(expected);
  }

  private List<Object> fields() {
    return List.of(kind, caller, time, name, key, value, expected, first, second);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Operation operation && fields().equals(operation.fields());
  }

  @Override
  public int hashCode() {
    return fields().hashCode();
  }

  @Override
  public String toString() {
    return "Operation" + fields();
  }
}
