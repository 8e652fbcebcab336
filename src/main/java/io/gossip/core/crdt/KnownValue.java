package io.gossip.core.crdt;

import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The parts of one register or set that a peer knows, and what it has learned from former ones. */
public final class KnownValue<P extends Part<P>> {
  private final ValueType<P> type;
  private final String self;
  private final Map<String, P> parts = new TreeMap<>();

  /** The merge of the parts that have gone and that no current part has been found to cover. */
  private P dropped;

  KnownValue(ValueType<P> type, String self) {
    this.type = type;
    this.self = self;
    this.dropped = type.empty();
  }

  /** Records a change of an entry. One that expires or has a channel is an ordinary key. */
  void update(long now, StateEntry entry) {
    boolean lasting = entry.expiresAt().isEmpty() && entry.channel().isEmpty();
    Optional<P> part = lasting ? type.decode(entry.peer(), entry.value()) : Optional.empty();
    P old = part.isPresent() ? parts.put(entry.peer(), part.get()) : parts.remove(entry.peer());
    // The usual write covers the part that it replaces, which spares a merge of all parts.
    if (old != null && part.filter(next -> next.plausible(now) && next.covers(old)).isEmpty()) {
      drop(now, old);
    }
  }

  /** Records a part of an earlier run of this peer, which is in no entry. */
  void inherit(long now, Bytes json) {
    type.decode(self, json).ifPresent(part -> drop(now, part));
  }

  private void drop(long now, P part) {
    if (part.plausible(now)) {
      dropped = dropped.merge(part);
    }
  }

  /** Whether the current parts lack something that a dropped part had. */
  public boolean regressed(long now) {
    if (!dropped.equals(type.empty()) && coveredBy(now, _ -> true)) {
      forgetDropped();
    }
    return !dropped.equals(type.empty());
  }

  /** Accepts the loss of the dropped parts. */
  public void forgetDropped() {
    dropped = type.empty();
  }

  /** Whether the parts of these owners together amount to the whole value. */
  public boolean coveredBy(long now, Predicate<String> owners) {
    return merged(now, owners).covers(value(now));
  }

  /** Returns the owners whose part alone amounts to the whole value, sorted. */
  public List<String> holders(long now) {
    P value = value(now);
    return parts.entrySet().stream()
        .filter(part -> part.getValue().plausible(now) && part.getValue().covers(value))
        .map(Map.Entry::getKey)
        .toList();
  }

  public boolean hasPartOf(String owner) {
    return parts.containsKey(owner);
  }

  /** Whether anything is known of the value, apart from implausible parts. */
  public boolean known(long now) {
    return !value(now).equals(type.empty());
  }

  /** Whether all owners of a part meet a condition. */
  public boolean allOwners(Predicate<String> condition) {
    return parts.keySet().stream().allMatch(condition);
  }

  /** Whether this peer has a part that it can replace or delete without hiding anything. */
  public boolean ownPartIsReplaceable(long now) {
    P own = parts.get(self);
    return own != null && own.plausible(now) && !own.conflictsWith(merged(now, _ -> true));
  }

  /** Returns the whole value as this peer's part. */
  public Bytes copy(long now) {
    return value(now).encode(self);
  }

  /** Whether the value has content for a deletion to remove. */
  public boolean exists(long now) {
    return !value(now).deleted();
  }

  /** Returns the part with which this peer deletes the value. */
  public Bytes deletion(long now) {
    return merged(now, _ -> true).merge(dropped).delete(self, now).encode(self);
  }

  /** Whether no part has content, so that the parts only guard against one that may return. */
  boolean onlyDeletions() {
    return dropped.deleted() && parts.values().stream().allMatch(Part::deleted);
  }

  long latestMillis() {
    return parts.values().stream()
        .map(Part::latestMillis)
        .reduce(dropped.latestMillis(), Math::max);
  }

  boolean isEmpty() {
    return parts.isEmpty() && dropped.equals(type.empty());
  }

  private P value(long now) {
    return merged(now, _ -> true).merge(dropped).compacted();
  }

  private P merged(long now, Predicate<String> owners) {
    P merged = type.empty();
    for (Map.Entry<String, P> part : parts.entrySet()) {
      if (owners.test(part.getKey()) && part.getValue().plausible(now)) {
        merged = merged.merge(part.getValue());
      }
    }
    return merged;
  }
}
