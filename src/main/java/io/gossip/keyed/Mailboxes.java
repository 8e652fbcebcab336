package io.gossip.keyed;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The requests that wait on a server, with their common limit and their deadlines. */
final class Mailboxes {
  private final Set<Slot> occupied = new LinkedHashSet<>();
  private int count;
  private long bytes;
  private long nextDeadline = Long.MAX_VALUE;

  int count() {
    return count;
  }

  boolean fits(Delivery delivery) {
    return count < Settings.MAX_REQUESTS && bytes + sizeOf(delivery) <= Settings.MAX_BYTES;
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
    nextDeadline = Math.min(nextDeadline, delivery.deadline());
  }

  @Nullable Delivery poll(Slot slot) {
    if (slot.mailbox == null) {
      return null;
    }
    Delivery delivery = slot.mailbox.removeFirst();
    count--;
    bytes -= sizeOf(delivery);
    if (slot.mailbox.isEmpty()) {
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
