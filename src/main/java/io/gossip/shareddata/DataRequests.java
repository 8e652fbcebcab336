package io.gossip.shareddata;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.KeyedRosters;
import io.gossip.bus.internal.LocalBus;
import io.gossip.services.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Serves the requests with which leaders, singletons and exclusive keyed services use shared data.
 * Used on one event loop.
 */
public final class DataRequests {
  private final Mandates mandates;
  private final Rosters rosters;
  private boolean closed;

  public DataRequests(Vertx vertx, DataNode data) {
    this(new Mandates.Timers(vertx), data);
  }

  public DataRequests(Scheduler scheduler, DataNode data) {
    mandates = new Mandates(scheduler, data.backend());
    rosters = new Rosters(data.backend());
  }

  /**
   * Registers the handlers. Call it before the member list is served: a candidate that finds the
   * list but not these addresses concludes that there is no consensus.
   *
   * @param started holds the requests back until it completes
   */
  public List<MessageConsumer<?>> serve(LocalBus bus, Addresses addresses, Future<?> started) {
    return List.of(
        bus.serve(addresses.lead(), body -> started.compose(running -> lead(body))),
        bus.serve(
            KeyedRosters.address(addresses.prefix()),
            body -> started.compose(running -> roster(body))));
  }

  public Future<JsonObject> lead(Object request) {
    // A candidate that found no handler instead would elect itself without consensus.
    return closed
        ? Future.failedFuture(FailureCode.NO_ANSWER.failure("this member is leaving"))
        : mandates.serve(request);
  }

  public Future<JsonObject> roster(Object request) {
    return rosters.serve(request);
  }

  /** Releases the locks of all leaders, and grants no more. */
  public void close() {
    closed = true;
    mandates.close();
  }
}
