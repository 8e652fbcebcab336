package io.gossip.bus.internal;

import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which changes of the shared state a peer publishes. An application's transient key is
 * published as it appears in the list of live entries: as removed when its owner fails or restarts,
 * and as set when the same run returns. All other changes pass unaltered. Not thread-safe.
 */
@NullMarked
public final class StatePublisher {
  private record Tracked(StateEntry entry, boolean live) {}

  /** The application's transient keys, by owner and key. */
  private final Map<String, Map<String, Tracked>> owners = new HashMap<>();

  private final Predicate<StateEntry> isLive;
  private final Consumer<StateEntry> publish;

  public StatePublisher(Predicate<StateEntry> isLive, Consumer<StateEntry> publish) {
    this.isLive = isLive;
    this.publish = publish;
  }

  public void stateChanged(StateEntry entry) {
    Map<String, Tracked> keys = owners.computeIfAbsent(entry.peer(), _ -> new TreeMap<>());
    Tracked previous = keys.remove(entry.key());
    boolean visible = !entry.gone();
    if (visible && TransientKeys.ofApplication(entry)) {
      visible = isLive.test(entry);
      keys.put(entry.key(), new Tracked(entry, visible));
    } else if (keys.isEmpty()) {
      owners.remove(entry.peer());
    }
    if (visible) {
      publish.accept(entry);
    } else if (previous == null || previous.live) {
      publish.accept(entry.gone() ? entry : entry.deleted());
    }
  }

  /** An event about this peer can begin a new run, whose view replaces the previous one. */
  public void memberChanged(Member member) {
    for (String owner : member.self() ? owners.keySet() : List.of(member.name())) {
      Map<String, Tracked> keys = owners.get(owner);
      if (keys != null) {
        keys.replaceAll((_, tracked) -> check(tracked));
      }
    }
  }

  private Tracked check(Tracked tracked) {
    boolean live = isLive.test(tracked.entry);
    if (live != tracked.live) {
      publish.accept(live ? tracked.entry : tracked.entry.deleted());
    }
    return new Tracked(tracked.entry, live);
  }
}
