package io.gossip.services.keyed;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The requests that wait on a server, with their common limit and their deadlines. */
final class Mailboxes {
  /** The slots with a mailbox, which is never empty. The totals count only their requests. */
  private final Set<Slot> occupied = new LinkedHashSet<>();

  private int count;
  private long bytes;
  private long nextDeadline = Long.MAX_VALUE;

  int count() {
    return count;
  }

  /** A key's own requests count twice, so that a hot key leaves room for the others. */
  boolean fits(@Nullable Slot slot, Delivery delivery) {
    int own = slot == null || slot.mailbox == null ? 0 : slot.mailbox.size();
    long ownBytes = slot == null ? 0 : slot.mailboxBytes;
    return count + own < Settings.MAX_REQUESTS
        && bytes + ownBytes + sizeOf(delivery) <= Settings.MAX_BYTES;
  }

  /** The slots for which requests wait. */
  List<Slot> slots() {
    return List.copyOf(occupied);
  }

  void add(Slot slot, Delivery delivery) {
    if (slot.mailbox == null) {
      slot.mailbox = new ArrayDeque<>(2);
      occupied.add(slot);
    }
    slot.mailbox.add(delivery);
    count++;
    bytes += sizeOf(delivery);
    slot.mailboxBytes += sizeOf(delivery);
    nextDeadline = Math.min(nextDeadline, delivery.deadline());
  }

  @Nullable Delivery poll(Slot slot) {
    return slot.mailbox == null ? null : removed(slot, slot.mailbox.removeFirst());
  }

  /** Removes and returns the first request that matches. */
  @Nullable Delivery remove(Slot slot, Predicate<Delivery> selected) {
    if (slot.mailbox != null) {
      for (Iterator<Delivery> waiting = slot.mailbox.iterator(); waiting.hasNext(); ) {
        Delivery delivery = waiting.next();
        if (selected.test(delivery)) {
          waiting.remove();
          return removed(slot, delivery);
        }
      }
    }
    return null;
  }

  private Delivery removed(Slot slot, Delivery delivery) {
    count--;
    bytes -= sizeOf(delivery);
    slot.mailboxBytes -= sizeOf(delivery);
    if (slot.mailbox != null && slot.mailbox.isEmpty()) {
      slot.mailbox = null;
      occupied.remove(slot);
    }
    return delivery;
  }

  void clear(Slot slot, Consumer<Delivery> action) {
    for (Delivery next = poll(slot); next != null; next = poll(slot)) {
      action.accept(next);
    }
  }

  /**
   * Fails the requests that have waited too long.
   *
   * @param emptied receives each slot for which no request waits any more
   */
  void expire(long now, Function<Slot, Result> failure, Consumer<Slot> emptied) {
    assert occupied.isEmpty() ? count == 0 && bytes == 0 : count >= occupied.size();
    if (now < nextDeadline) {
      return;
    }
    nextDeadline = Long.MAX_VALUE;
    for (Slot slot : slots()) {
      ArrayDeque<Delivery> kept = new ArrayDeque<>();
      clear(
          slot,
          delivery -> {
            if (delivery.deadline() <= now) {
              delivery.respond(failure.apply(slot));
            } else {
              kept.add(delivery);
            }
          });
      kept.forEach(delivery -> add(slot, delivery));
      if (kept.isEmpty()) {
        emptied.accept(slot);
      }
    }
  }

  private static int sizeOf(Delivery delivery) {
    return delivery.request().payload().length();
  }
}
