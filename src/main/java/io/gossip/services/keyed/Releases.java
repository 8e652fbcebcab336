package io.gossip.services.keyed;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The retired instances, in the order in which they are released. */
final class Releases {
  final Pace pace;

  /** Those for whose release a request waits, here or on another server. */
  private final SlotList wanted = new SlotList();

  private final SlotList others = new SlotList();

  Releases(Workers workers) {
    this.pace = new Pace(workers);
  }

  void add(Slot slot) {
    others.add(slot);
  }

  /** Moves a key ahead if it is retired. */
  void want(Slot slot) {
    if (slot.stage == Stage.RETIRED && slot.hurried) {
      wanted.addFirst(slot);
    } else if (slot.stage == Stage.RETIRED && !slot.wanted) {
      slot.wanted = true;
      wanted.add(slot);
    }
  }

  /** Returns the instance whose release may start now, if any. */
  @Nullable Slot next(long now) {
    Slot slot = wanted.first() == null ? others.first() : wanted.first();
    return slot != null && (slot.hurried || pace.permits(now)) ? slot : null;
  }

  List<Slot> toList() {
    List<Slot> all = wanted.toList();
    all.addAll(others.toList());
    return all;
  }
}
