package io.gossip.services.singleton;

import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.services.Arrival;
import io.gossip.services.KeyListing;
import io.gossip.services.MinorityWait;
import io.gossip.services.ServiceHost;
import java.lang.System.Logger.Level;
import java.util.List;

/**
 * Finds out, without consensus, when a leader may start a singleton. The leader publishes a claim,
 * waits until all members have it, and only then looks for other claims and instances. Of two
 * members that do so concurrently, at least one therefore sees the other.
 */
final class Claim {

  private static final long RETRY_MILLIS = 200;

  private final ServiceHost host;
  private final String name;
  private final Markers markers;
  private final Arrival arrival;
  private final Runnable changed;
  private boolean busy;
  private boolean announced;
  private boolean vacant;

  /**
   * Creates a claim, which the caller publishes.
   *
   * @param changed called when {@link #granted} should be asked again
   */
  Claim(ServiceHost host, String name, Markers markers, MinorityWait wait, Runnable changed) {
    this.host = host;
    this.name = name;
    this.markers = markers;
    this.arrival =
        new Arrival(
            host, wait, text -> host.log(Level.WARNING, "Singleton " + name + " " + text, null));
    this.changed = changed;
  }

  /** Returns whether the instance may start now, and otherwise takes the next step. */
  boolean granted() {
    if (!markers.claimed()) {
      announced = false;
    } else if (!busy && !announced) {
      announce();
    } else if (!busy && !markers.occupied()) {
      if (vacant) {
        return true;
      }
      requireVacant();
    }
    vacant = false;
    return false;
  }

  private void retry() {
    host.after(RETRY_MILLIS, this::resume);
  }

  private void resume() {
    busy = false;
    changed.run();
  }

  /** A new peer starts alone. It learns of the members first, and of their state last. */
  private void announce() {
    busy = true;
    arrival.await(joined -> host.everywhere(missing -> spread(joined, missing), _ -> retry()));
  }

  private void spread(boolean joined, List<String> missing) {
    warn(joined, missing);
    if (joined) {
      host.catchUp(again -> announced());
    } else {
      announced();
    }
  }

  private void announced() {
    announced = true;
    resume();
  }

  private void warn(boolean joined, List<String> missing) {
    if (!joined) {
      host.log(
          Level.WARNING,
          "This member has not received the state of a seed. Singleton "
              + name
              + " may run twice until it has",
          null);
    } else if (!missing.isEmpty()) {
      host.log(
          Level.WARNING,
          "Members %s have not confirmed this member's claim to singleton %s"
              .formatted(missing.stream().map(Printable::of).toList(), name),
          null);
    }
  }

  /** Asks the peer, because its events may still be on their way to the markers. */
  private void requireVacant() {
    busy = true;
    host.read(Marker.PREFIX + name, this::requireDeparted, _ -> retry());
  }

  private void requireDeparted(KeyListing listing) {
    List<String> occupants =
        listing.entries().stream().filter(markers::occupies).map(StateEntry::peer).toList();
    if (listing.members().stream()
        .filter(LiveKey::aliveOrSuspect)
        .anyMatch(member -> occupants.contains(member.name()))) {
      retry();
    } else {
      vacant = true;
      resume();
    }
  }
}
