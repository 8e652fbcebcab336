package io.gossip.web.api;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.internal.PeerStatus;
import io.gossip.isolation.AlignedTimers;
import io.gossip.isolation.Contexts;
import io.gossip.monitoring.health.FindingChanges;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.HealthSchedule;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the inputs of health periodically, evaluates them as the {@link HealthSchedule} says, and
 * adds the findings that begin or end to the history. Its timer ends with the verticle that starts
 * it.
 */
public final class FindingRecorder {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.WebVerticle");

  /** What the checks of the peer and the store find is then read at once. */
  private static final long AFTER_OTHER_CHECKS_MILLIS = 5;

  /** Health reads the member list, so the interval grows by its length per this many members. */
  private static final int MEMBERS_PER_INTERVAL = 100;

  private final HealthMonitor monitor;
  private final PeerRequests peer;
  private final RecentNotes notes;
  private final BooleanSupplier stores;
  private final FindingChanges changes = new FindingChanges();
  private final HealthSchedule schedule = new HealthSchedule();
  private Future<?> checking = Future.succeededFuture();
  private int intervals;
  private int members;

  public FindingRecorder(
      HealthMonitor monitor, PeerRequests peer, RecentNotes notes, BooleanSupplier stores) {
    this.monitor = monitor;
    this.peer = peer;
    this.notes = notes;
    this.stores = stores;
  }

  /** Starts to follow the member with this address prefix. */
  public void start(Vertx vertx, String prefix) {
    Context context = vertx.getOrCreateContext();
    vertx.setPeriodic(
        AlignedTimers.delay(HealthSchedule.CHECK_MILLIS) + AFTER_OTHER_CHECKS_MILLIS,
        HealthSchedule.CHECK_MILLIS,
        timer -> {
          if (checking.isComplete() && ++intervals > members / MEMBERS_PER_INTERVAL) {
            intervals = 0;
            checking = check(context, LocalMember.of(vertx, prefix));
          }
        });
  }

  private Future<?> check(Context context, LocalMember member) {
    return member
        .status()
        .<Future<?>>map(
            status ->
                Contexts.after(context, status)
                    .compose(ended -> status)
                    .compose(this::evaluateIfDue))
        // Other code that serves the peer's addresses, such as a fake, does not tell what changes.
        .orElseGet(() -> monitor.current().onSuccess(this::record));
  }

  private Future<?> evaluateIfDue(PeerStatus status) {
    HealthMonitor.Inputs inputs = monitor.inputs(status);
    return schedule.due(inputs)
        ? monitor.evaluate(inputs).onSuccess(schedule::evaluated).onSuccess(this::record)
        : Future.succeededFuture();
  }

  private void record(Health health) {
    members = health.expected();
    for (HistoryNote note : changes.next(System.currentTimeMillis(), health)) {
      notes.add(note);
      if (stores.getAsBoolean()) {
        peer.keep(note).onFailure(cause -> LOG.debug("Finding not stored: {}", cause.getMessage()));
      }
    }
  }
}
