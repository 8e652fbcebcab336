package io.gossip.web.api;

import io.gossip.bus.HistoryNote;
import io.gossip.health.FindingChanges;
import io.gossip.health.Health;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates health periodically, and adds the findings that begin or end to the history. Its timer
 * ends with the verticle that starts it.
 */
public final class FindingRecorder {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.WebVerticle");
  private static final long INTERVAL_MILLIS = 2_000;

  /** Health reads the member list, so the interval grows by its length per this many members. */
  private static final int MEMBERS_PER_INTERVAL = 100;

  private final HealthMonitor monitor;
  private final PeerRequests peer;
  private final RecentNotes notes;
  private final BooleanSupplier stores;
  private final FindingChanges changes = new FindingChanges();
  private boolean evaluating;
  private int skips;

  public FindingRecorder(
      HealthMonitor monitor, PeerRequests peer, RecentNotes notes, BooleanSupplier stores) {
    this.monitor = monitor;
    this.peer = peer;
    this.notes = notes;
    this.stores = stores;
  }

  public void start(Vertx vertx) {
    vertx.setPeriodic(INTERVAL_MILLIS, timer -> evaluate());
  }

  private void evaluate() {
    if (!evaluating && --skips < 0) {
      evaluating = true;
      monitor.current().onSuccess(this::record).onComplete(result -> evaluating = false);
    }
  }

  private void record(Health health) {
    skips = health.expected() / MEMBERS_PER_INTERVAL;
    for (HistoryNote note : changes.next(System.currentTimeMillis(), health)) {
      notes.add(note);
      if (stores.getAsBoolean()) {
        peer.keep(note).onFailure(cause -> LOG.debug("Finding not stored: {}", cause.getMessage()));
      }
    }
  }
}
