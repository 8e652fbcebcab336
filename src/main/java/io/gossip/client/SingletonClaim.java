package io.gossip.client;

import io.gossip.bus.internal.PeerLifecycle;
import io.gossip.member.Printable;
import io.gossip.member.StateEntry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out, without consensus, when a leader may start a singleton. The leader publishes a claim,
 * waits until all members have it, and only then looks for other claims and instances. Of two
 * members that do so concurrently, at least one therefore sees the other. Used on one context.
 */
@NullMarked
final class SingletonClaim {
  private static final Logger LOG = LoggerFactory.getLogger(SingletonDeployment.class);

  /** A peer whose seeds do not respond in this time counts as one side of a partition. */
  private static final long JOIN_MILLIS = 10_000;

  private static final long RETRY_MILLIS = 200;

  private final Context context;
  private final GossipClient client;
  private final PeerLifecycle peer;
  private final String name;
  private final SingletonMarkers markers;
  private final Runnable changed;
  private boolean busy;
  private boolean announced;
  private boolean vacant;

  /**
   * Creates a claim, which the caller publishes.
   *
   * @param changed called when {@link #granted} should be asked again
   */
  SingletonClaim(
      Context context,
      GossipClient client,
      PeerLifecycle peer,
      String name,
      SingletonMarkers markers,
      Runnable changed) {
    this.context = context;
    this.client = client;
    this.peer = peer;
    this.name = name;
    this.markers = markers;
    this.changed = changed;
  }

  /** Returns whether the instance may start now, and otherwise takes the next step. */
  boolean granted() {
    if (!markers.claimed()) {
      announced = false;
    } else if (!busy && !announced) {
      step(announce(), () -> announced = true);
    } else if (!busy && !markers.occupied()) {
      if (vacant) {
        return true;
      }
      step(requireVacant(), () -> vacant = true);
    }
    vacant = false;
    return false;
  }

  private void step(Future<?> step, Runnable succeeded) {
    busy = true;
    step.onComplete(
        result ->
            context.runOnContext(
                now -> {
                  if (result.succeeded()) {
                    succeeded.run();
                    resume();
                  } else {
                    context.owner().setTimer(RETRY_MILLIS, due -> resume());
                  }
                }));
  }

  private void resume() {
    busy = false;
    changed.run();
  }

  /** A new peer starts alone. It learns of the members first, and of their state last. */
  private Future<?> announce() {
    return peer.joined(JOIN_MILLIS)
        .transform(
            joined ->
                client
                    .everywhere()
                    .onSuccess(missing -> warn(joined.succeeded(), missing))
                    .compose(
                        missing ->
                            joined.succeeded()
                                ? peer.joined(JOIN_MILLIS).otherwiseEmpty()
                                : Future.succeededFuture()));
  }

  private void warn(boolean joined, List<String> missing) {
    if (!joined) {
      LOG.warn(
          "No seed responded within {} ms. Singleton {} may run twice until one does",
          JOIN_MILLIS,
          name);
    } else if (!missing.isEmpty()) {
      LOG.warn(
          "Members {} have not confirmed this member's claim to singleton {}",
          missing.stream().map(Printable::of).toList(),
          name);
    }
  }

  /** Asks the peer, because its events may still be on their way to the markers. */
  private Future<?> requireVacant() {
    return client
        .state()
        .list()
        .map(
            list ->
                list.entries().stream().filter(markers::occupies).map(StateEntry::peer).toList())
        .compose(
            occupants ->
                client
                    .members()
                    .expecting(
                        list ->
                            list.members().stream()
                                .filter(LiveGroup::aliveOrSuspect)
                                .noneMatch(member -> occupants.contains(member.name()))));
  }
}
