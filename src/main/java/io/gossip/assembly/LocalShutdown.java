package io.gossip.assembly;

import io.gossip.assembly.shutdown.Drain;
import io.gossip.assembly.shutdown.Shutdown;
import io.gossip.assembly.shutdown.Shutdown.PeerSteps;
import io.gossip.assembly.shutdown.Shutdown.Reason;
import io.gossip.isolation.ContextScheduler;
import io.gossip.isolation.Contexts;
import io.gossip.services.keyed.Departure;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** Connects a {@link Shutdown} to the services of Vert.x instances, and to an event loop. */
@NullMarked
final class LocalShutdown implements Shutdown.Services {
  private final Collection<LocalServices> services;
  private final Executor thread;

  private LocalShutdown(Collection<LocalServices> services, Executor thread) {
    this.services = services;
    this.thread = thread;
  }

  static Future<Void> run(
      Vertx vertx, Reason reason, Collection<LocalServices> services, PeerSteps peer) {
    Context context = Contexts.detached(vertx);
    Executor thread = task -> context.runOnContext(now -> task.run());
    LocalShutdown local = new LocalShutdown(services, thread);
    return new Shutdown(reason, local, peer, thread, new ContextScheduler()).run();
  }

  @Override
  public List<LocalOffer> singletons() {
    return services.stream().flatMap(each -> each.running().offers().stream()).toList();
  }

  @Override
  public List<Departure.Service> keyed() {
    return services.stream().flatMap(each -> each.running().departing(thread).stream()).toList();
  }

  @Override
  public List<Drain> divertSenders() {
    return services.stream()
        .flatMap(each -> each.requests().cluster().stream())
        .flatMap(cluster -> cluster.drainNode().stream())
        .toList();
  }
}
