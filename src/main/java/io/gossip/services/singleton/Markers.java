package io.gossip.services.singleton;

import io.gossip.member.StateEntry;
import io.gossip.services.MinorityWait;
import io.gossip.services.ServiceHost;
import io.gossip.services.singleton.Marker.Phase;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the live candidates of one singleton have published. */
final class Markers {
  private final ServiceHost host;
  private final Encoding encoding;
  private final LiveKey entries;
  private final Overlaps overlaps;
  private final Runnable changed;
  private final Map<String, Marker> live = new TreeMap<>();
  private final Moves moves = new Moves();
  private long highestTerm;
  private long lowestTerm;
  private volatile @Nullable String running;

  Markers(
      ServiceHost host,
      Encoding encoding,
      String name,
      MinorityWait minorityWait,
      Overlaps overlaps,
      Runnable changed) {
    this.host = host;
    this.encoding = encoding;
    this.overlaps = overlaps;
    this.changed = changed;
    this.entries = new LiveKey(host, Marker.PREFIX + name, minorityWait, this::update);
  }

  void start() {
    entries.start();
  }

  private void update() {
    live.clear();
    for (StateEntry entry : entries.entries()) {
      encoding
          .decode(entry)
          .ifPresent(
              marker -> {
                highestTerm = Math.max(highestTerm, marker.term());
                lowestTerm = Math.min(lowestTerm, marker.term());
                if (entries.live(entry.peer())) {
                  live.put(entry.peer(), marker);
                  overlaps.read(
                      host.now(), entries.self(), entry.peer(), entry.since(), marker.evidence());
                }
              });
    }
    overlaps.retain(member -> entries.live(member) || entries.departed(member));
    running =
        live.entrySet().stream()
            .filter(each -> each.getValue().phase() == Phase.RUNNING)
            .max(Comparator.comparingLong(each -> each.getValue().term()))
            .map(Map.Entry::getKey)
            .orElse(null);
    if (selfLive()) {
      moves.update(host.now(), running, this::whyNotRunning);
    }
    changed.run();
  }

  private Move.Reason whyNotRunning(String member) {
    if (entries.departed(member)) {
      return entries.declaredFailed(member) ? Move.Reason.FAILED : Move.Reason.LEFT;
    }
    Marker marker = live.get(member);
    if (marker == null) {
      return Move.Reason.WITHDRAWN;
    }
    if (marker.stopped() != null) {
      return marker.stopped();
    }
    return marker.phase() == Phase.FAILED ? Move.Reason.ENDED : Move.Reason.STOPPED;
  }

  /** May be called from any thread. */
  Optional<Move> lastMove() {
    return moves.last();
  }

  String self() {
    return entries.self();
  }

  boolean selfLive() {
    return entries.live(entries.self());
  }

  /** Returns the member with a running instance. May be called from any thread. */
  Optional<String> running() {
    return Optional.ofNullable(running);
  }

  /** Returns the highest term ever seen, including those of departed members. */
  long highestTerm() {
    return highestTerm;
  }

  /** Returns the lowest term ever seen, which is at most 0. */
  long lowestTerm() {
    return lowestTerm;
  }

  /** Whether the peer holds a claim of this member. */
  boolean claimed() {
    Marker own = live.get(entries.self());
    return own != null && own.phase() == Phase.CLAIMING && entries.written();
  }

  /** Whether another member has a claim or an instance. */
  boolean occupied() {
    return live.entrySet().stream()
        .anyMatch(
            each -> !each.getKey().equals(entries.self()) && each.getValue().phase().occupies());
  }

  /** Whether a live member has an instance that is starting or stopping. */
  boolean inTransition() {
    return live.values().stream()
        .anyMatch(each -> each.phase() == Phase.STARTING || each.phase() == Phase.STOPPING);
  }

  /** Whether an entry is another member's claim or instance, whether or not it is live. */
  boolean occupies(StateEntry entry) {
    return !entry.peer().equals(entries.self())
        && encoding.decode(entry).filter(marker -> marker.phase().occupies()).isPresent();
  }

  /**
   * Whether another member's instance prevails over this member's: one with a higher term, or a
   * lower name. One that is stopping counts too, because it still answers its requests.
   */
  boolean superseded(long term) {
    return live.entrySet().stream()
        .filter(
            each -> !each.getKey().equals(entries.self()) && each.getValue().phase().hasInstance())
        .anyMatch(
            each ->
                each.getValue().term() > term
                    || (each.getValue().term() == term
                        && each.getKey().compareTo(entries.self()) < 0));
  }

  void publish(Marker own) {
    entries.put(encoding.encode(own));
  }

  /** Deletes this member's marker until the next {@link #publish}. */
  void retract(Runnable done) {
    entries.delete(done);
  }

  void close() {
    entries.close();
  }
}
