package io.gossip.services.keyed;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Slots in the order of their arrival. A slot is in at most one list. */
final class SlotList {
  private final Slot head = new Slot("");

  /** Moves a slot from its list to the end of this one. */
  void add(Slot slot) {
    slot.unlink();
    slot.previous = head.previous;
    slot.next = head;
    head.previous.next = slot;
    head.previous = slot;
  }

  /** Moves a slot from its list to the front of this one. */
  void addFirst(Slot slot) {
    slot.unlink();
    slot.previous = head;
    slot.next = head.next;
    head.next.previous = slot;
    head.next = slot;
  }

  @Nullable Slot after(Slot slot) {
    return slot.next.equals(head) ? null : slot.next;
  }

  @Nullable Slot first() {
    return after(head);
  }

  List<Slot> toList() {
    List<Slot> slots = new ArrayList<>();
    for (Slot slot = head.next; !slot.equals(head); slot = slot.next) {
      slots.add(slot);
    }
    return slots;
  }
}
