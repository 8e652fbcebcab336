package io.gossip.core.state;

import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateDigest;
import io.gossip.core.message.StateDigest.Known;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares what two peers know and says what is missing where (Scuttlebutt, van Renesse et al.
 * 2008): versions first, then what the other lacks, most out of date first, within a budget.
 */
final class Exchange {
  /** Bytes that a change and each of its keys are reckoned to take beside names and values. */
  private static final int OVERHEAD = 40;

  /** Bytes of a digest; a signature has two of them. */
  private static final int SIGNED = 33;

  private final String self;
  private final StateConfig config;
  private final Owners owners;

  /** The part of the hash for absent owners, kept so that an idle round does not visit them. */
  private long absentHash;

  private long absentHashUntil;
  private long changesSeen = -1;

  Exchange(String self, StateConfig config, Owners owners) {
    this.self = self;
    this.config = config;
    this.owners = owners;
  }

  /** The same for two who know the same, whatever the order in which they learned it. */
  long hash(long now) {
    if (changesSeen != owners.absentChanges() || now > absentHashUntil) {
      changesSeen = owners.absentChanges();
      absentHash = hash(now, owners.absentOwners());
      absentHashUntil =
          owners.absentOwners().stream()
              .mapToLong(owners::agesAfter)
              .filter(time -> time >= now)
              .findFirst()
              .orElse(Long.MAX_VALUE);
    }
    return absentHash + hash(now, owners.presentOwners());
  }

  private long hash(long now, Collection<Holding> holdings) {
    long hash = 0;
    for (Holding holding : holdings) {
      if (told(now, holding)) {
        StateVersion version = holding.known().complete();
        long name = 0;
        for (int i = 0; i < holding.owner.length(); i++) {
          name = mixed(name + holding.owner.charAt(i));
        }
        hash += mixed(mixed(name ^ version.generation()) + version.counter());
      }
    }
    return hash;
  }

  /** The finalizer of SplitMix64 (Steele et al. 2014). */
  private static long mixed(long value) {
    long z = value + 0x9e3779b97f4a7c15L;
    z = (z ^ z >>> 30) * 0xbf58476d1ce4e5b9L;
    z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
    return z ^ z >>> 31;
  }

  StateDigest digest(long now) {
    List<Known> known = new ArrayList<>();
    for (Holding holding : owners.all()) {
      if (told(now, holding)) {
        known.add(new Known(holding.owner, holding.known().complete()));
      }
    }
    return new StateDigest(known);
  }

  /** Of one who is there, also that we only remember it: it may have lost all that. */
  private boolean told(long now, Holding holding) {
    return !owners.aged(holding.absentMillis(now))
        && (!holding.stale() || holding.values() > 0 && owners.present(holding.owner));
  }

  StateDelta answer(long now, StateDigest theirs) {
    Map<String, StateVersion> known = new HashMap<>();
    theirs.owners().forEach(each -> known.put(each.owner(), each.version()));
    Map<Holding, StateVersion> lacking = new HashMap<>();
    for (Holding holding : owners.all()) {
      StateVersion version = known.getOrDefault(holding.owner, StateVersion.ZERO);
      if (told(now, holding) && lacks(holding, version)) {
        lacking.put(holding, version);
      }
    }
    return within(now, lacking, wanted(now, theirs));
  }

  StateDelta give(long now, List<Known> wanted) {
    Map<Holding, StateVersion> lacking = new HashMap<>();
    for (Known each : wanted) {
      Holding holding = owners.get(each.owner());
      if (holding != null && told(now, holding) && lacks(holding, each.version())) {
        lacking.put(holding, each.version());
      }
    }
    return within(now, lacking, List.of());
  }

  /** Whether a peer that knows an owner up to a version has or gets what is held of that owner. */
  boolean reaches(long now, String owner, StateVersion theirs) {
    Holding holding = owners.get(owner);
    if (holding == null || holding.stale()) {
      return false;
    }
    return theirs.generation() == holding.known().complete().generation()
        || (told(now, holding) && lacks(holding, theirs));
  }

  private static boolean lacks(Holding holding, StateVersion version) {
    return holding.known().complete().after(version) && holding.whole();
  }

  /** Owners of whom we know less, and up to where we know them. */
  List<Known> wanted(long now, StateDigest theirs) {
    Map<String, Known> wanted = new TreeMap<>();
    for (Known each : theirs.owners()) {
      Holding holding = owners.get(each.owner());
      StateVersion ours = holding == null ? StateVersion.ZERO : holding.known().complete();
      boolean old = holding != null && owners.aged(holding.absentMillis(now));
      if (!each.owner().equals(self)
          && each.version().after(ours)
          && !old
          && Owners.plausible(now, each.version())) {
        wanted.put(each.owner(), new Known(each.owner(), ours));
      }
    }
    return List.copyOf(wanted.values());
  }

  /** Whole owners only, so that nobody ever shows a part of one; the first in any case. */
  private StateDelta within(long now, Map<Holding, StateVersion> lacking, List<Known> wanted) {
    List<Holding> order = new ArrayList<>(lacking.keySet());
    Map<Holding, Long> gaps = new HashMap<>();
    order.forEach(holding -> gaps.put(holding, holding.gap(lacking.get(holding))));
    // Whoever has no room for more owners still needs what is new of those it holds. Owners that
    // it has evicted come last, or they would fill every answer.
    order.sort(
        Comparator.<Holding, Boolean>comparing(
                holding -> lacking.get(holding).equals(StateVersion.ZERO))
            .thenComparingLong(holding -> holding.absentMillis(now))
            .thenComparingLong(holding -> -gaps.get(holding))
            .thenComparing(holding -> holding.owner));
    List<OfOwner> changes = new ArrayList<>();
    long size = 0;
    for (Holding holding : order) {
      OfOwner change = holding.since(now, lacking.get(holding));
      size += size(change);
      if (!changes.isEmpty() && size > config.deltaBytes()) {
        return new StateDelta(changes, wanted, true);
      }
      changes.add(change);
    }
    return new StateDelta(changes, wanted, false);
  }

  private static long size(OfOwner change) {
    long size = OVERHEAD + change.owner().length();
    size +=
        (long) SIGNED * (change.signature().missing() ? 0 : 3 + change.signature().ending().size());
    for (StateDelta.Item item : change.items()) {
      size += OVERHEAD + Held.size(item.key(), item.value());
    }
    return size;
  }
}
