package io.gossip.core.state;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The table of all owners, with the bounds of what is taken in. */
final class Owners {
  /**
   * Clocks may be wrong, but not by more than ten years; else nobody could outbid a forger. It need
   * not be narrow: only the owner writes, and it outbids whatever is told of it that is not its
   * own.
   */
  private static final long MAX_AHEAD_MILLIS = 10 * 366 * 24 * 3_600_000L;

  /** November 2023. A clock that shows less was never set, and says nothing of others' clocks. */
  private static final long FIRST_HONEST_MILLIS = 1_700_000_000_000L;

  /** By so much others may be ahead of that moment where the own clock says nothing. */
  private static final long MAX_AHEAD_UNSET_MILLIS = 10 * MAX_AHEAD_MILLIS;

  // Released peers accept the same amounts of one owner, so no Quota may exceed these.
  private static final int MAX_KEYS = 4_000;
  static final int MAX_BYTES = 128 * 1024;
  private static final int MAX_CLUSTER_KEYS = 2_048;
  private static final int MAX_CLUSTER_BYTES = 2 * 1024 * 1024;

  /** An owner and a key take more than their bytes: so many of the whole limit, at least. */
  private static final int OWNER_COST = 1_024;

  private static final int KEY_COST = 64;

  /** Replaced keys whose deadlines may wait beside all that are held. */
  private static final int MAX_OVERDUE = 1_024;

  private final Map<String, Holding> byName = new TreeMap<>();

  /** The owners that are present. With {@link #absent}, these are all. */
  private final Map<String, Holding> here = new TreeMap<>();

  /** The longest absent first. A holding is taken out while its time changes. */
  private final NavigableSet<Holding> absent =
      new TreeSet<>(
          Comparator.comparingLong(Holding::absentSince).thenComparing(holding -> holding.owner));

  /** Present owners whose state did not fit, and up to where it was known then. */
  private final Map<String, StateVersion> withoutRoom = new TreeMap<>();

  private long absentChanges;
  private final Deadlines deadlines = new Deadlines();
  private final StateConfig config;
  private final Predicate<String> present;
  private final Tally tally = new Tally();

  Owners(StateConfig config, Predicate<String> present) {
    this.config = config;
    this.present = present;
  }

  Deadlines deadlines() {
    return deadlines;
  }

  Collection<Holding> all() {
    return byName.values();
  }

  Collection<Holding> presentOwners() {
    return here.values();
  }

  /** The longest absent first. */
  Collection<Holding> absentOwners() {
    return absent;
  }

  /** Grows whenever the absent owners, their times or their versions may have changed. */
  long absentChanges() {
    return absentChanges;
  }

  Holding get(String owner) {
    return byName.get(owner);
  }

  Holding create(String owner) {
    Holding holding = new Holding(owner, config.tombstoneMillis(), tally);
    byName.put(owner, holding);
    here.put(owner, holding);
    return holding;
  }

  /** Keeps what an earlier run knew of another, until somebody confirms it. */
  void remember(long now, StateEntry entry) {
    long endsAt = Held.endsAt(entry, now);
    if (entry.gone() || endsAt <= now || !plausible(now, entry.version())) {
      return;
    }
    Holding holding = byName.get(entry.peer());
    if (holding == null) {
      holding = create(entry.peer());
      absent(holding, now);
    }
    Held held =
        new Held(
            entry.key(),
            entry.value(),
            entry.version(),
            entry.since(),
            endsAt,
            entry.channel(),
            true);
    holding.put(held);
    schedule(entry.peer(), held);
  }

  /** Remembers when a key expires, or when its tombstone may be forgotten. */
  void schedule(String owner, Held held) {
    deadlines.add(owner, held);
    dropOverdue();
  }

  private void dropOverdue() {
    if (deadlines.size() > 2 * tally.keys + byName.size() + MAX_OVERDUE) {
      scheduleAll(); // most of them are of keys that were written again since
    }
  }

  private void scheduleAll() {
    deadlines.clear();
    for (Holding holding : byName.values()) {
      holding.all().forEach(each -> deadlines.add(holding.owner, each));
      if (holding.absentSince() != Holding.PRESENT) {
        scheduleAbsent(holding);
      }
    }
  }

  private void scheduleAbsent(Holding holding) {
    deadlines.add(holding.owner, holding.absentSince() + config.keepAbsentMillis() + 1);
  }

  /** An owner has been away since then, if not for longer. */
  void absent(Holding holding, long since) {
    if (since < holding.absentSince()) {
      here.remove(holding.owner);
      absent.remove(holding);
      holding.absent(since);
      absent.add(holding);
      absentChanges++;
      scheduleAbsent(holding);
      dropOverdue();
    }
  }

  /** An owner is present, or present again. */
  void returned(Holding holding) {
    if (absent.remove(holding)) {
      holding.present();
      here.put(holding.owner, holding);
      absentChanges++;
    }
  }

  /** The clock was set forward by so much: whatever ends, ends as much later. */
  void later(long by) {
    byName.values().forEach(holding -> holding.later(by));
    absentChanges++;
    scheduleAll();
  }

  boolean present(String owner) {
    return present.test(owner);
  }

  /** Whether a version can have come from an honest clock. */
  static boolean plausible(long now, StateVersion version) {
    long latest =
        now < FIRST_HONEST_MILLIS
            ? FIRST_HONEST_MILLIS + MAX_AHEAD_UNSET_MILLIS
            : now + MAX_AHEAD_MILLIS;
    return version.generation() <= latest;
  }

  /** Why an owner within its limits cannot have made a change; {@code null} if it can. */
  Unfit unfit(long now, OfOwner change) {
    if (!plausible(now, change.to()) || !plausible(now, change.floor())) {
      return Unfit.AHEAD;
    }
    if (change.from().after(change.to())) {
      return Unfit.MALFORMED;
    }
    for (Item item : change.items()) {
      if (!plausible(now, item.version())) {
        return Unfit.AHEAD;
      }
    }
    return withinQuota(change) && fits(now, change) ? null : Unfit.TOO_MUCH;
  }

  private Footprint after(OfOwner change) {
    Holding holding = byName.get(change.owner());
    return holding == null ? Footprint.of(change) : holding.after(change);
  }

  private boolean withinQuota(OfOwner change) {
    Footprint after = after(change);
    return after.keys <= MAX_KEYS
        && after.bytes <= MAX_BYTES
        && after.clusterValues <= MAX_CLUSTER_KEYS
        && after.clusterBytes <= MAX_CLUSTER_BYTES;
  }

  /**
   * What a change replaces makes room for it: else a full table would keep what is old. So do the
   * owners that have been absent for longer than its own. All peers thus keep the same owners, and
   * do not evict and fetch them in turn.
   */
  private boolean fits(long now, OfOwner change) {
    Holding holding = byName.get(change.owner());
    if (holding == null && !room(change.owner())) {
      return false;
    }
    Footprint after = after(change);
    long moreBytes = after.allBytes() - (holding == null ? 0 : holding.bytes());
    int moreKeys = after.allKeys() - (holding == null ? 0 : holding.all().size());
    long excessBytes = moreBytes <= 0 ? 0 : tally.bytes + moreBytes - config.maxBytes();
    long excessKeys = moreKeys <= 0 ? 0 : tally.keys + moreKeys - maxKeys();
    long since = present.test(change.owner()) ? Holding.PRESENT : now - change.absentMillis();
    for (Holding other : absent) {
      if ((excessBytes <= 0 && excessKeys <= 0) || other.absentSince() >= since) {
        break;
      }
      if (!other.owner.equals(change.owner())) {
        excessBytes -= other.bytes();
        excessKeys -= other.all().size();
      }
    }
    return excessBytes <= 0 && excessKeys <= 0;
  }

  private long maxKeys() {
    return config.maxBytes() / KEY_COST;
  }

  /** Evicts the longest-absent owners until the rest fits. */
  void makeRoom(long now, Holding.Changes out) {
    while (!absent.isEmpty() && (tally.bytes > config.maxBytes() || tally.keys > maxKeys())) {
      forget(now, absent.first(), out);
    }
  }

  /** Records a change that was too much, if the total is to blame and its owner is present. */
  void refused(OfOwner change) {
    if (present.test(change.owner()) && withinQuota(change)) {
      withoutRoom.put(change.owner(), known(change.owner()));
    }
  }

  /** The present owners whose state is out of date because it does not fit, sorted. */
  List<String> withoutRoom() {
    withoutRoom
        .entrySet()
        .removeIf(
            each -> !present.test(each.getKey()) || known(each.getKey()).after(each.getValue()));
    return List.copyOf(withoutRoom.keySet());
  }

  StateVersion known(String owner) {
    Holding holding = byName.get(owner);
    return holding == null ? StateVersion.ZERO : holding.known().complete();
  }

  /** Members are bounded elsewhere; of others, forged ones perhaps, there may be so many. */
  private boolean room(String owner) {
    return byName.size() < config.maxBytes() / OWNER_COST || present.test(owner);
  }

  boolean apply(long now, OfOwner change, Holding.Changes out) {
    boolean isPresent = present.test(change.owner());
    if (!isPresent && aged(change.absentMillis())) {
      return false;
    }
    Holding holding = byName.get(change.owner());
    if (holding == null) {
      holding = create(change.owner());
    }
    if (isPresent) {
      returned(holding);
    } else {
      absentChanges++;
      absent(holding, now - change.absentMillis());
    }
    boolean news = holding.apply(now, change, out);
    if (news) {
      for (Item item : change.items()) {
        Held held = holding.get(item.key());
        if (held != null && held.version().equals(item.version())) {
          schedule(change.owner(), held);
        }
      }
      holding.trimTombstones();
    }
    if (!holding.sound()) {
      doubt(holding);
    }
    return news;
  }

  /** Lets others tell all of an owner's state anew. */
  void doubt(Holding holding) {
    holding.doubt();
    absentChanges++;
    holding.all().forEach(held -> schedule(holding.owner, held));
  }

  void expire(long now, Holding.Changes out) {
    for (Deadlines.Deadline due = deadlines.poll(now); due != null; due = deadlines.poll(now)) {
      Holding holding = byName.get(due.owner());
      Held held = holding == null ? null : holding.get(due.key());
      if (held == null || !held.version().equals(due.version()) || !held.over(now)) {
        continue;
      }
      if (held.tombstone()) {
        holding.forget(held);
      } else {
        schedule(holding.owner, holding.expire(held));
        out.gone(holding.owner, held, now);
      }
    }
  }

  /** Whether an owner has been away for so long that it is not passed on any more. */
  boolean aged(long absentMillis) {
    return absentMillis > config.keepAbsentMillis() / 2;
  }

  /** The last moment at which an absent owner is not {@link #aged}. */
  long agesAfter(Holding holding) {
    return holding.absentSince() + config.keepAbsentMillis() / 2;
  }

  /** All forget an owner at about the same time, because they tell each other since when. */
  void forgetAbsent(long now, Holding.Changes out) {
    while (!absent.isEmpty() && absent.first().absentMillis(now) > config.keepAbsentMillis()) {
      forget(now, absent.first(), out);
    }
  }

  void forgetUnconfirmed(long now, Holding.Changes out) {
    absent.stream().filter(Holding::stale).toList().forEach(holding -> forget(now, holding, out));
  }

  private void forget(long now, Holding holding, Holding.Changes out) {
    absent.remove(holding);
    absentChanges++;
    byName.remove(holding.owner);
    tally.bytes -= holding.bytes();
    tally.keys -= holding.all().size();
    tally.values -= holding.values();
    holding.all().stream()
        .filter(held -> !held.tombstone())
        .forEach(held -> out.gone(holding.owner, held, now));
  }

  States.Totals totals() {
    return new States.Totals(byName.size(), tally.values, tally.bytes);
  }
}
