package io.gossip.core.peer;

import io.gossip.core.crdt.KnownValue;
import io.gossip.core.crdt.KnownValues;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateDigest;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.state.States;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.LimitExceeded;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/**
 * Makes registers and sets outlive their writers, with two rules.
 *
 * <p>A value never goes back on this peer. If a part disappears and the others lack some of its
 * content, the peer writes the merged value as its own part, before any reader sees the loss.
 *
 * <p>Two live members hold each value. After a pause that differs between members, the peer copies
 * a value that has fewer holders, and deletes its part of one that has enough. So the end of one
 * member rarely needs the first rule, which all members would apply at once.
 */
@NullMarked
final class ValueKeeper {
  private static final int HOLDERS = 2;

  /** A value is reviewed once it has not changed for this long, and a random time more. */
  private static final long QUIET_MILLIS = 1_000;

  /** The range of that time for each member. It lets one copy arrive before the next is due. */
  private static final long MILLIS_PER_MEMBER = 400;

  /** Changes this peer's keys, and spreads the change. */
  interface OwnKeys {
    /** Throws {@link LimitExceeded} if the value does not fit. */
    void write(long now, String key, Bytes value);

    void erase(long now, String key);
  }

  private final LayerDoor door;
  private final States states;
  private final OwnKeys own;
  private final RandomGenerator random;
  private final KnownValues values;

  /** The keys that have changed in the current input. */
  private final Set<String> changed = new TreeSet<>();

  /** The keys that await a review, with the time of their last change. */
  private final Map<String, Long> unreviewed = new TreeMap<>();

  /** The keys that this peer has to keep, but has no room for. */
  private final Set<String> unkept = new TreeSet<>();

  /** This peer's place in the random range, from 0 to 1; negative until it is needed. */
  private double place = -1;

  private boolean waking;

  ValueKeeper(LayerDoor door, States states, OwnKeys own, RandomGenerator random) {
    this.door = door;
    this.states = states;
    this.own = own;
    this.random = random;
    this.values = new KnownValues(door.self());
  }

  /** Records a new, changed or removed entry. {@link #restore} must follow in the same input. */
  void changed(long now, StateEntry entry) {
    if (values.update(now, entry)) {
      changed.add(entry.key());
    }
  }

  /** Takes over the parts of this peer's earlier runs, when another member sends them. */
  void inherit(long now, OfOwner change) {
    long generation = states.known(door.self()).generation();
    for (StateDelta.Item item : change.items()) {
      if (item.version().generation() != generation
          && item.ttlMillis() == 0
          && item.channel().isEmpty()
          && values.inherit(now, item.key(), item.value())) {
        changed.add(item.key());
      }
    }
  }

  /** Writes the values that the changes since the last call would have set back. */
  void restore(long now) {
    if (changed.isEmpty()) {
      return;
    }
    List<String> keys = List.copyOf(changed);
    changed.clear();
    keys.forEach(key -> unreviewed.put(key, now));
    List<String> regressed =
        keys.stream().filter(key -> values.get(key).orElseThrow().regressed(now)).toList();
    Set<String> obsolete = regressed.isEmpty() ? Set.of() : values.obsolete();
    for (String key : regressed) {
      KnownValue<?> value = values.get(key).orElseThrow();
      if (obsolete.contains(key)) {
        value.forgetDropped();
      } else {
        keep(now, key, value);
      }
    }
  }

  /** Accepts the removal of stored parts that belong to another cluster. */
  void abandonDropped() {
    changed.forEach(key -> values.get(key).orElseThrow().forgetDropped());
  }

  /**
   * Writes the values that a member would not get whole from this peer. It may be new, and would
   * then read an older value.
   *
   * @param theirs what that member knows
   */
  void prepareAnswer(long now, StateDigest theirs) {
    if (values.all().isEmpty()) {
      return;
    }
    Map<String, StateVersion> known = new HashMap<>();
    theirs.owners().forEach(each -> known.put(each.owner(), each.version()));
    Predicate<String> reaches =
        owner ->
            owner.equals(door.self())
                || states.reaches(now, owner, known.getOrDefault(owner, StateVersion.ZERO));
    Set<String> obsolete = values.obsolete();
    values
        .all()
        .forEach(
            (key, value) -> {
              if (!obsolete.contains(key)
                  && !value.allOwners(reaches)
                  && !value.coveredBy(now, reaches)) {
                keep(now, key, value);
              }
            });
  }

  /** A member has come or gone, which changes the holders of its values. */
  void memberChanged(long now, String member) {
    values
        .all()
        .forEach(
            (key, value) -> {
              if (member.equals(door.self()) || value.hasPartOf(member)) {
                unreviewed.putIfAbsent(key, now);
              }
            });
  }

  /** Returns the part that deletes a register or set; empty if the key has no such value. */
  Optional<Bytes> deletion(long now, String key) {
    return values.get(key).filter(value -> value.exists(now)).map(value -> value.deletion(now));
  }

  /** Whether this peer's key is a part, which only a review may remove. */
  boolean ownsPart(String key) {
    return values.get(key).filter(value -> value.hasPartOf(door.self())).isPresent();
  }

  /** Sets the timer of the next review. Called after every input. */
  void schedule(Door out) {
    if (!waking && !unreviewed.isEmpty()) {
      waking = true;
      out.wakeAfter(pause(), new StateWakeup.ReviewDue());
    }
  }

  private long pause() {
    place = place < 0 ? random.nextDouble() : place;
    return QUIET_MILLIS + (long) (place * MILLIS_PER_MEMBER * door.present());
  }

  /**
   * Adjusts this peer's parts of the values that have been quiet.
   *
   * @param informed false while the peer may not know its cluster's members and state yet
   */
  void review(long now, boolean informed) {
    waking = false;
    if (!informed) {
      return;
    }
    Set<String> obsolete = values.obsolete();
    Set<String> due = new TreeSet<>(obsolete);
    long quietSince = now - pause();
    unreviewed.forEach(
        (key, changedAt) -> {
          if (changedAt <= quietSince) {
            due.add(key);
          }
        });
    for (String key : due) {
      unreviewed.remove(key);
      unkept.remove(key);
      if (live(door.self())) {
        values.get(key).ifPresent(value -> review(now, key, value, obsolete.contains(key)));
      }
      values.removeIfEmpty(key);
    }
  }

  private void review(long now, String key, KnownValue<?> value, boolean obsolete) {
    if (obsolete) {
      value.forgetDropped();
      if (ownsPart(key)) {
        own.erase(now, key);
      }
      return;
    }
    if (value.regressed(now) || !value.coveredBy(now, this::live)) {
      keep(now, key, value);
      return;
    }
    List<String> holders = value.holders(now).stream().filter(this::live).toList();
    int rank = holders.indexOf(door.self());
    if (rank >= HOLDERS || (rank < 0 && holders.size() >= HOLDERS)) {
      if (value.ownPartIsReplaceable(now)) {
        own.erase(now, key);
      }
    } else if (rank < 0
        && (value.ownPartIsReplaceable(now) || states.get(now, door.self(), key) == null)) {
      copyIfRoom(now, key, value);
    }
  }

  private void copyIfRoom(long now, String key, KnownValue<?> value) {
    if (value.known(now) && states.hasSpareRoom(key, value.copy(now))) {
      tryCopy(now, key, value);
    }
  }

  private void keep(long now, String key, KnownValue<?> value) {
    if (tryCopy(now, key, value)) {
      unkept.remove(key);
    } else {
      unkept.add(key);
      unreviewed.putIfAbsent(key, now);
    }
  }

  private boolean tryCopy(long now, String key, KnownValue<?> value) {
    try {
      own.write(now, key, value.copy(now));
      return true;
    } catch (LimitExceeded full) {
      return false;
    }
  }

  private boolean live(String member) {
    MemberState state = door.state(member);
    return state == MemberState.ALIVE || state == MemberState.SUSPECT;
  }

  /** The keys of the values that no live member holds and that do not fit here, sorted. */
  List<String> unkept() {
    return List.copyOf(unkept);
  }
}
