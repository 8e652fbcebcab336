package io.gossip.services.keyed;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a key without an instance is loaded. In this order, it waits for the {@link
 * Handover}, for room, for {@link Fencing} to confirm it if the service is exclusive, for the
 * {@link Pace}, and until no unreachable server may run it.
 */
final class Admission {
  final Pace pace;

  private final Workers workers;
  private final Handover handover;
  private final Fencing fencing;
  private final Takeovers takeovers;
  private final Set<Slot> withoutRoom = new LinkedHashSet<>();

  /**
   * The slots that have room, with the roster read that each waits for, if any. A request waits for
   * each, and none is also without room or reserved.
   */
  private final Map<Slot, Long> admitted = new LinkedHashMap<>();

  /** The slots whose keys a server that cannot be asked may still run, with its name. */
  private final Map<Slot, String> reserved = new LinkedHashMap<>();

  /** The slots for which a load or a release waits. */
  private final Set<Slot> hurried = new LinkedHashSet<>();

  Admission(Workers workers, Handover handover, Fencing fencing, Takeovers takeovers) {
    this.pace = new Pace(workers);
    this.workers = workers;
    this.handover = handover;
    this.fencing = fencing;
    this.takeovers = takeovers;
  }

  void add(Slot slot) {
    handover.acquire(slot.key, () -> withoutRoom.add(slot));
    if (slot.hurried) {
      hurry(slot);
    }
  }

  void hurry(Slot slot) {
    hurried.add(slot);
    handover.hurry(slot.key);
  }

  void remove(Slot slot) {
    handover.cancel(slot.key);
    withoutRoom.remove(slot);
    admitted.remove(slot);
    reserved.remove(slot);
    hurried.remove(slot);
  }

  /** The number of keys that wait for room. */
  int lackingRoom() {
    return withoutRoom.size();
  }

  /** Passes on the slots that may be loaded now. */
  void advance(long now, Consumer<Slot> load) {
    if (takeovers.justConfirmed(now)) {
      reviewReserved(now);
    }
    Settings settings = workers.settings();
    Iterator<Slot> waiting = withoutRoom.iterator();
    while (waiting.hasNext() && workers.instances() + admitted.size() < settings.maxActiveKeys()) {
      admitted.put(waiting.next(), settings.exclusive() ? fencing.confirmation() : 0);
      waiting.remove();
    }
    if (admitted.isEmpty()) {
      return;
    }
    List.copyOf(hurried).forEach(slot -> pass(now, slot, load));
    boolean confirmed = true;
    while (confirmed && !admitted.isEmpty() && pace.permits(now)) {
      confirmed = pass(now, admitted.keySet().iterator().next(), load);
    }
  }

  /** Loads or reserves a key. Returns false if it still lacks room or its confirmation. */
  private boolean pass(long now, Slot slot, Consumer<Slot> load) {
    Long read = admitted.get(slot);
    if (read == null || (workers.settings().exclusive() && !fencing.confirms(now, read))) {
      return false;
    }
    assert slot.mailbox != null && !withoutRoom.contains(slot) && !reserved.containsKey(slot);
    admitted.remove(slot);
    Status holder = holder(now, slot.key);
    if (holder == null) {
      hurried.remove(slot);
      takeovers.loading(slot.key);
      load.accept(slot);
    } else {
      reserved.put(slot, holder.member());
    }
    return true;
  }

  /** Returns a server that may run this key and cannot be asked, if there is one. */
  private @Nullable Status holder(long now, String key) {
    return workers.settings().exclusive()
        ? fencing.holder(now, key)
        : takeovers.reservedFor(now, key);
  }

  void reviewReserved(long now) {
    reserved.keySet().removeIf(slot -> holder(now, slot.key) == null && withoutRoom.add(slot));
  }

  /** Says what a key is waiting for. */
  String obstacle(Slot slot) {
    Long read = admitted.get(slot);
    if (read != null) {
      return workers.settings().exclusive() && !fencing.answered(read)
          ? "shared data to confirm the ownership"
          : "the loads of other keys";
    }
    if (reserved.containsKey(slot)) {
      return reserved.get(slot) + ", which is unreachable and may still serve the key";
    }
    return withoutRoom.contains(slot)
        ? "room among " + workers.settings().maxActiveKeys() + " busy keys (maxActiveKeys)"
        : String.join(", ", handover.holders(slot.key)) + " to release the key";
  }
}
