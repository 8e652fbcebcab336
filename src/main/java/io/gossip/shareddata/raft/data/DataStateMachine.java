package io.gossip.shareddata.raft.data;

import io.gossip.member.Bytes;
import io.gossip.member.internal.Newest;
import io.gossip.shareddata.raft.data.MapStore.Entry;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupSize;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.model.SnapshotRecord;
import io.gossip.shareddata.raft.model.SnapshotRecord.Answer;
import io.gossip.shareddata.raft.model.SnapshotRecord.Counter;
import io.gossip.shareddata.raft.model.SnapshotRecord.EndedLife;
import io.gossip.shareddata.raft.model.SnapshotRecord.Header;
import io.gossip.shareddata.raft.model.SnapshotRecord.Life;
import io.gossip.shareddata.raft.model.SnapshotRecord.LockRequest;
import io.gossip.shareddata.raft.model.SnapshotRecord.MapEntry;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of all maps, locks and counters. Operations carry the time, so entries
 * expire at the same log position on every replica.
 */
public final class DataStateMachine {
  /** The number of departed nodes that are remembered, so that their late requests are refused. */
  private static final int MOST_GONE = 10_000;

  /**
   * The number in the response to {@link Kind#HOLDER} if the request is not in the lock's queue.
   */
  public static final long NOT_WAITING = -1;

  /** The size of a snapshot chunk, so that a large state is not sent as one message. */
  private static final int PART_BYTES = 128 * 1024;

  /**
   * A request that holds a lock or waits for it.
   *
   * @param owner includes the request number, so one node can wait several times
   * @param fence its fencing token, or 0 while it waits
   * @param since when it got the lock or began to wait, in epoch ms
   */
  public record Waiting(String lock, Caller owner, long fence, long since) {}

  /** A node that was declared failed: its last life, and the newest request applied in it. */
  private record Gone(long life, long newest) {
    static final Gone NEVER = new Gone(0, 0);
  }

  /** The requests of one life of a node. */
  private static final class Asked {
    final long life;
    final Answers answers = new Answers();
    long oldest;
    long newest;

    Asked(long life) {
      this.life = life;
    }
  }

  private long origin;
  private long fenceBase;
  private long clockSkew;
  private GroupSize groupSize = GroupSize.NONE;
  private WriteHistory loaded = WriteHistory.EMPTY;
  private WriteHistory.@Nullable Mark lastWrite;
  private long reachedIndex;

  private MapStore maps = new MapStore();
  private Counters counters = new Counters();
  private final LockTable locks;
  private final Map<String, Asked> callers = new LinkedHashMap<>();
  private final Map<String, Gone> gone = Newest.added(MOST_GONE);
  private long answerBytes; // The sum over the answers of all callers
  private long now;

  /**
   * Creates an empty state.
   *
   * @param granted called when a waiting request gets its lock
   */
  public DataStateMachine(Group group, Consumer<Waiting> granted) {
    this(group.origin(), group.fenceBase(), granted);
  }

  /** For a group whose origin is its fence base, or 0 for a copy that applies no entries. */
  public DataStateMachine(long fenceBase, Consumer<Waiting> granted) {
    this(fenceBase, fenceBase, granted);
  }

  private DataStateMachine(long origin, long fenceBase, Consumer<Waiting> granted) {
    this.origin = origin;
    this.fenceBase = fenceBase;
    this.locks = new LockTable(granted);
  }

  /** Builds the state of a group from a snapshot of its log up to the index. */
  public static DataStateMachine of(Group group, List<List<Operation>> parts, long index) {
    DataStateMachine state = new DataStateMachine(group, lock -> {});
    state.load(parts.stream().flatMap(List::stream).iterator(), index);
    return state;
  }

  /** Replaces the listener that is called when a waiting request gets its lock. */
  public void onGranted(Consumer<Waiting> granted) {
    locks.onGranted(granted);
  }

  /** Becomes the state that {@link #of} would build for another group from this one's parts. */
  public void continueIn(Group next, long index) {
    loaded = history();
    origin = next.origin();
    fenceBase = Math.max(fenceBase, next.fenceBase());
    startAt(index);
  }

  /** The writes that have been applied. */
  public WriteHistory history() {
    return (lastWrite == null ? loaded : loaded.writing(lastWrite))
        .reaching(new WriteHistory.Mark(origin, reachedIndex, now));
  }

  /** Notes that all entries up to the index are applied, including membership changes. */
  public void reached(long index) {
    reachedIndex = Math.max(reachedIndex, index);
  }

  /** How far the time of the log was ahead of the clocks of the nodes when it was last compared. */
  public long clockSkew() {
    return clockSkew;
  }

  public GroupSize groupSize() {
    return groupSize;
  }

  /** The latest timestamp of an applied operation. */
  public long time() {
    return now;
  }

  /** The group's fence base, unless the number of a {@code TIME} entry has raised it. */
  public long fenceBase() {
    return fenceBase;
  }

  /** When the next entry expires, in epoch ms. */
  public long nextEnd() {
    return maps.nextExpiry();
  }

  /** Whether a read could return an entry that has expired by the given time. */
  public boolean seesExpired(Operation read, long time) {
    if (read.kind() == Kind.GET) {
      Entry entry = entry(read);
      return entry != null && entry.expiresAt() <= time;
    }
    return (read.kind() == Kind.SIZE || read.kind() == Kind.ENTRIES) && nextEnd() <= time;
  }

  private @Nullable Entry entry(Operation operation) {
    return maps.map(operation.name()).get(operation.key());
  }

  /** The current life of each node that has made a request and is not known to be gone. */
  public Map<String, Long> callers() {
    Map<String, Long> lives = new LinkedHashMap<>();
    callers.forEach((node, asked) -> lives.put(node, asked.life));
    lives.remove(Caller.NONE.node());
    return lives;
  }

  /** A life in which the leader can number its own writes to a map from 1. */
  public long nextLifeOfLeader() {
    Asked asked = callers.get(Caller.NONE.node());
    return 1
        + (asked == null ? gone.getOrDefault(Caller.NONE.node(), Gone.NEVER).life : asked.life);
  }

  /** Whether a request would take effect now, as opposed to being a late or repeated one. */
  public boolean isNew(Caller caller) {
    Asked asked = callers.get(caller.node());
    return caller.life() > gone.getOrDefault(caller.node(), Gone.NEVER).life
        && (asked == null
            || asked.life < caller.life()
            || (caller.number() >= asked.oldest && asked.answers.get(caller.number()) == null));
  }

  /** The holder of each held lock, in the order of the locks' names. */
  public Stream<Waiting> held() {
    return locks.held();
  }

  /** The holder of the lock that follows this name, or of the first lock without a name. */
  public @Nullable Waiting heldAfter(@Nullable String lock) {
    return locks.heldAfter(lock);
  }

  /** The number of held locks. */
  public int heldCount() {
    return locks.size();
  }

  /** The nodes that hold a lock. */
  public List<String> holders() {
    return locks.holders();
  }

  /** The number of requests that wait for a held lock. */
  int waiting(String lock) {
    return locks.waiting(lock);
  }

  Stream<Inventory.MapSize> mapSizes() {
    return maps.sizes();
  }

  Counters counters() {
    return counters;
  }

  /** The heap that maps, counters and locks take. */
  public long bytes() {
    return maps.bytes() + counters.bytes() + locks.bytes();
  }

  /** The part of {@link #bytes} that counts towards the limit: all but unconfirmed sessions. */
  long countedBytes() {
    return bytes() - maps.unconfirmedBytes();
  }

  long countedBytes(DataKind kind) {
    return switch (kind) {
      case COUNTERS -> counters.bytes();
      case LOCKS -> locks.bytes();
      case WINDOWS -> maps.bytes(DataKind.WINDOWS_MAP);
      case SESSIONS -> sessionBytes() - maps.unconfirmedBytes();
      case MAPS -> maps.bytes() - sessionBytes() - countedBytes(DataKind.WINDOWS);
    };
  }

  private long sessionBytes() {
    return maps.bytes(StoredSession.MAP) + maps.bytes(StoredSession.ENDED_MAP);
  }

  List<Bytes> unconfirmedBeyond(long room, int most) {
    return maps.unconfirmedBeyond(room, most);
  }

  /** The heap that the outcomes of requests take until their callers have confirmed them. */
  long answerBytes() {
    return answerBytes;
  }

  /** The part of {@link #answerBytes} that a request of this caller confirms. */
  long answerBytesConfirmedBy(Caller caller) {
    Asked asked = callers.get(caller.node());
    return asked == null ? 0 : asked.answers.bytesBefore(caller.oldest());
  }

  /** The number of map entries and counters. */
  public long size() {
    return maps.entries() + counters.size();
  }

  /** How many bytes a write that stores a value would add now. */
  long growth(Operation write) {
    Entry old = entry(write);
    return applies(write, value(old)) ? maps.growth(write, old) : 0;
  }

  /** Lets an entry of an incoming snapshot share memory with an equal entry of this state. */
  public Operation share(Operation saved) {
    if (saved.kind() != Kind.IS_ENTRY) {
      return saved;
    }
    MapEntry incoming = MapEntry.decode(saved);
    Entry own = entry(saved);
    MapEntry shared =
        own != null && own.value().equals(incoming.value())
            ? new MapEntry(own.map(), own.key(), own.value(), incoming.expiresAt())
            : new MapEntry(
                incoming.map().intern(), incoming.key(), incoming.value(), incoming.expiresAt());
    return shared.encode();
  }

  /** Applies the log entry with this index. */
  public Outcome apply(long index, Operation operation) {
    if (operation.kind() == Kind.BATCH) {
      applyBatch(index, operation);
      return Outcome.of(true);
    }
    return applyOne(index, operation);
  }

  /** Applies the operations of a batch in order, and returns their outcomes. */
  public List<Outcome> applyBatch(long index, Operation batch) {
    advance(batch.time());
    return WriteBatches.unpack(batch).stream().map(each -> applyOne(index, each)).toList();
  }

  private Outcome applyOne(long index, Operation operation) {
    advance(operation.time());
    reachedIndex = index;
    if (operation.kind() == Kind.TIME) {
      clockSkew = operation.recordsClockSkew() ? operation.clockSkew() : clockSkew;
      groupSize = operation.recordsGroupSize() ? operation.groupSize() : groupSize;
      fenceBase = Math.max(fenceBase, operation.fenceBase());
      return Outcome.of(true);
    }
    if (operation.kind() == Kind.GONE) {
      return end(operation, index);
    }
    Caller caller = operation.caller();
    Gone last = gone.getOrDefault(caller.node(), Gone.NEVER);
    if (caller.life() <= last.life) {
      boolean never = caller.life() == last.life && caller.number() > last.newest;
      return never ? Outcome.NOT_DONE : Outcome.GONE;
    }
    Asked asked = callers.get(caller.node());
    if (asked == null || asked.life < caller.life()) {
      answerBytes -= asked == null ? 0 : asked.answers.bytes();
      asked = new Asked(caller.life());
      callers.put(caller.node(), asked);
    }
    asked.oldest = Math.max(asked.oldest, caller.oldest());
    answerBytes -= asked.answers.forgetBefore(asked.oldest);
    Outcome before = asked.answers.get(caller.number());
    if (before != null || caller.number() < asked.oldest) {
      return before == null ? Outcome.of(false) : before;
    }
    asked.newest = Math.max(asked.newest, caller.number());
    Outcome outcome = change(index, operation);
    if (operation.kind().changesData()) {
      lastWrite =
          new WriteHistory.Mark(origin, index, operation.time() == 0 ? now : operation.time());
    }
    answerBytes += asked.answers.add(caller.number(), outcome);
    return outcome;
  }

  /** Runs a read operation on the current state. */
  public Outcome look(Operation operation) {
    String name = operation.name();
    NavigableMap<Bytes, Entry> map = maps.map(name);
    return switch (operation.kind()) {
      case GET -> {
        Entry entry = map.get(operation.key());
        yield Outcome.of(
            value(
                entry != null || operation.otherMap().isEmpty()
                    ? entry
                    : maps.map(operation.otherMap()).get(operation.key())));
      }
      case SIZE -> Outcome.of(true, map.size());
      case ENTRIES -> Listing.page(operation, map);
      case COUNT -> Outcome.of(true, counters.get(name));
      case HOLDER -> locks.holder(operation);
      default -> throw new IllegalArgumentException(operation.kind() + " is not a read operation");
    };
  }

  private static @Nullable Bytes value(@Nullable Entry entry) {
    return entry == null ? null : entry.value();
  }

  private Outcome change(long index, Operation operation) {
    String name = operation.name();
    return switch (operation.kind()) {
      case ADD -> Outcome.of(true, counters.add(name, operation.increment()));
      case SET_IF -> setIf(operation);
      case LOCK -> locks.lock(operation, fenceBase + index, now);
      case GIVE_UP, UNLOCK -> locks.unlock(operation, fenceBase + index, now);
      case CLEAR -> {
        maps.clear(name);
        yield Outcome.of(true);
      }
      default -> operation.countsInEntry() ? count(operation) : write(operation);
    };
  }

  private Outcome count(Operation operation) {
    Entry entry = entry(operation);
    if (entry == null || entry.value().length() < Long.BYTES) {
      maps.put(operation.name(), operation.key(), operation.value(), expiry(operation));
      return Outcome.of(operation.value());
    }
    maps.count(entry);
    return Outcome.of(entry.value());
  }

  private long expiry(Operation write) {
    long lives = write.ttlMillis();
    return lives <= 0 || lives > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + lives;
  }

  private Outcome setIf(Operation operation) {
    if (Capacity.isRefusal(operation)) {
      counters.add(Capacity.REFUSALS, 1);
      return Outcome.REFUSED;
    }
    boolean same = counters.get(operation.name()) == operation.expectedCount();
    if (same) {
      counters.set(operation.name(), operation.newCount());
    }
    return Outcome.of(same);
  }

  private static boolean applies(Operation operation, @Nullable Bytes before) {
    return switch (operation.kind()) {
      case PUT, REMOVE -> true;
      case PUT_IF_ABSENT -> before == null;
      case REPLACE -> before != null;
      case REPLACE_IF, REMOVE_IF -> Objects.equals(operation.expected(), before);
      default -> throw new IllegalArgumentException(operation.kind() + " is not a write operation");
    };
  }

  /** Changes one entry. All but {@code PUT} return the previous value, unless it was expected. */
  private Outcome write(Operation operation) {
    Bytes before = operation.kind() == Kind.PUT ? null : value(entry(operation));
    boolean does = applies(operation, before);
    if (does) {
      boolean removes = operation.kind() == Kind.REMOVE || operation.kind() == Kind.REMOVE_IF;
      if (removes) {
        maps.remove(operation.name(), operation.key());
      } else {
        maps.put(operation.name(), operation.key(), operation.value(), expiry(operation));
      }
    }
    boolean compares = operation.kind() == Kind.REPLACE_IF || operation.kind() == Kind.REMOVE_IF;
    return new Outcome(does, 0, does && compares ? null : before, List.of());
  }

  private void advance(long time) {
    now = Math.max(now, time);
    maps.expire(now);
  }

  /** Ends one life of a node. A later life is unaffected: the node may have returned meanwhile. */
  private Outcome end(Operation operation, long index) {
    String node = operation.name();
    Asked asked = callers.get(node);
    boolean ends = asked != null && asked.life <= operation.endedLife();
    if (asked != null && ends) {
      callers.remove(node);
      answerBytes -= asked.answers.bytes();
      gone.put(node, new Gone(asked.life, asked.newest));
      locks.removeNode(node, fenceBase + index, now);
    }
    return Outcome.of(ends);
  }

  /** Produces a snapshot of the whole state, in chunks of a limited size. */
  public void save(Consumer<List<Operation>> part) {
    assert answerBytes == callers.values().stream().mapToLong(each -> each.answers.bytes()).sum();
    Parts parts = new Parts(part);
    parts.add(
        new Header(now, fenceBase, clockSkew, history().write(new ByteWriter()).done(), groupSize));
    maps.forEach(
        each -> parts.add(new MapEntry(each.map(), each.key(), each.value(), each.expiresAt())));
    counters.forEach((name, value) -> parts.add(new Counter(name, value)));
    locks.forEach(
        each -> parts.add(new LockRequest(each.lock, each.owner, each.fence, each.since)));
    callers.forEach(
        (node, asked) -> {
          parts.add(new Life(node, asked.life, asked.oldest, asked.newest));
          asked.answers.forEach((number, answer) -> parts.add(new Answer(node, number, answer)));
        });
    gone.forEach((node, last) -> parts.add(new EndedLife(node, last.life, last.newest)));
    parts.end();
  }

  /** The chunks of {@link #save}. */
  public List<List<Operation>> parts() {
    List<List<Operation>> parts = new ArrayList<>();
    save(parts::add);
    return parts;
  }

  private static final class Parts {
    private final Consumer<List<Operation>> part;
    private List<Operation> open = new ArrayList<>();
    private int bytes;

    Parts(Consumer<List<Operation>> part) {
      this.part = part;
    }

    void add(SnapshotRecord record) {
      Operation operation = record.encode();
      open.add(operation);
      bytes += operation.size();
      if (bytes >= PART_BYTES) {
        end();
      }
    }

    void end() {
      if (!open.isEmpty()) {
        part.accept(open);
        open = new ArrayList<>();
        bytes = 0;
      }
    }
  }

  /** Replaces the state with a snapshot from {@link #save}. */
  public void load(Iterator<Operation> saved) {
    load(saved, 1);
  }

  /** Loads a snapshot of the log up to the given index. */
  public void load(Iterator<Operation> saved, long index) {
    loaded = WriteHistory.EMPTY;
    maps = new MapStore();
    counters = new Counters();
    locks.clear();
    callers.clear();
    answerBytes = 0;
    gone.clear();
    now = 0;
    while (saved.hasNext()) {
      load(saved.next());
    }
    startAt(index);
  }

  private void startAt(long index) {
    lastWrite = null;
    reachedIndex = index;
    if (!loaded.written() && size() > 0) {
      // Snapshot files and the snapshots of feature level 1 have no history.
      lastWrite = new WriteHistory.Mark(origin, index, now);
    }
  }

  private void load(Operation saved) {
    switch (saved.kind()) {
      case TIME -> {
        Header header = Header.decode(saved);
        now = header.time();
        clockSkew = header.clockSkew();
        groupSize = header.groupSize();
        if (header.history().length() > 0) {
          loaded = WriteHistory.read(new ByteReader(header.history()));
        }
        fenceBase = Math.max(fenceBase, header.fenceBase());
      }
      case IS_ENTRY -> {
        MapEntry entry = MapEntry.decode(saved);
        maps.put(entry.map(), entry.key(), entry.value(), entry.expiresAt());
      }
      case IS_COUNTER -> {
        Counter counter = Counter.decode(saved);
        counters.set(counter.name(), counter.value());
      }
      case IS_WAITING -> {
        LockRequest request = LockRequest.decode(saved);
        locks.add(new Waiting(request.lock(), request.owner(), request.fence(), request.since()));
      }
      case IS_CALLER -> {
        Life life = Life.decode(saved);
        Asked asked = new Asked(life.life());
        asked.oldest = life.oldest();
        asked.newest = life.newest();
        callers.put(life.node(), asked);
      }
      case IS_ANSWER -> {
        Answer answer = Answer.decode(saved);
        Asked asked = callers.get(answer.node());
        if (asked != null) {
          answerBytes += asked.answers.add(answer.request(), answer.outcome());
        }
      }
      case IS_GONE -> {
        EndedLife ended = EndedLife.decode(saved);
        gone.put(ended.node(), new Gone(ended.life(), ended.newest()));
      }
      default -> throw new IllegalArgumentException(saved.kind() + " is not valid in a snapshot");
    }
  }
}
