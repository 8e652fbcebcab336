package io.gossip.client;

import io.gossip.bus.internal.SingletonMarker;
import io.gossip.bus.internal.SingletonMarker.Phase;
import io.gossip.member.StateEntry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the live candidates of one singleton have published. Used on one context. */
@NullMarked
final class SingletonMarkers {
  private final String key;
  private final LiveKey entries;
  private final Runnable changed;
  private final Map<String, SingletonMarker> live = new HashMap<>();
  private long highestTerm;
  private boolean published;
  private boolean closed;
  private volatile @Nullable String running;

  SingletonMarkers(Context context, GossipClient client, String name, Runnable changed) {
    this.key = SingletonMarker.PREFIX + name;
    this.changed = changed;
    this.entries = new LiveKey(context, client, key, this::update);
  }

  void start() {
    entries.start();
  }

  private void update() {
    live.clear();
    for (StateEntry entry : entries.entries()) {
      SingletonMarker.of(entry)
          .ifPresent(
              marker -> {
                highestTerm = Math.max(highestTerm, marker.term());
                if (entries.live(entry.peer())) {
                  live.put(entry.peer(), marker);
                }
              });
    }
    running =
        live.entrySet().stream()
            .filter(each -> each.getValue().phase() == Phase.RUNNING)
            .max(Comparator.comparingLong(each -> each.getValue().term()))
            .map(Map.Entry::getKey)
            .orElse(null);
    changed.run();
  }

  boolean selfLive() {
    return entries.live(entries.self());
  }

  /** Returns the member with a running instance. Thread-safe. */
  Optional<String> running() {
    return Optional.ofNullable(running);
  }

  /** Returns the highest term ever seen, including those of departed members. */
  long highestTerm() {
    return highestTerm;
  }

  /** Whether the peer holds a claim of this member. */
  boolean claimed() {
    SingletonMarker own = live.get(entries.self());
    return own != null && own.phase() == Phase.CLAIMING && entries.written();
  }

  /** Whether another member has a claim or an instance. */
  boolean occupied() {
    return live.entrySet().stream()
        .anyMatch(
            each -> !each.getKey().equals(entries.self()) && each.getValue().phase().occupies());
  }

  /** Whether an entry is another member's claim or instance, whether or not it is live. */
  boolean occupies(StateEntry entry) {
    return entry.key().equals(key)
        && !entry.peer().equals(entries.self())
        && SingletonMarker.of(entry).filter(marker -> marker.phase().occupies()).isPresent();
  }

  /**
   * Whether another member's instance prevails over this member's: a later one, or a lower name.
   */
  boolean superseded(long term) {
    return live.entrySet().stream()
        .filter(each -> !each.getKey().equals(entries.self()) && each.getValue().phase().active())
        .anyMatch(
            each ->
                each.getValue().term() > term
                    || (each.getValue().term() == term
                        && each.getKey().compareTo(entries.self()) < 0));
  }

  void publish(SingletonMarker own) {
    if (!closed) {
      published = true;
      entries.put(own.toJson());
    }
  }

  /** Stops following, and deletes this member's marker. */
  Future<Void> close() {
    closed = true;
    running = null;
    return entries.close().compose(done -> published ? entries.delete() : Future.succeededFuture());
  }
}
