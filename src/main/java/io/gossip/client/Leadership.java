package io.gossip.client;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.LocalServices;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.client.internal.SafeHandlers;
import io.gossip.isolation.ContextLoop;
import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Printable;
import io.gossip.services.ServiceHost;
import io.gossip.services.singleton.Election;
import io.gossip.services.singleton.Grant;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * This process's candidacy in the leader election for a task. It ends when it is closed, when the
 * verticle that created it has stopped or failed to start, and with the process. All handlers run
 * on one event loop; if that event loop is blocked, leadership is lost.
 */
public final class Leadership implements Registration {
  private final Context context;
  private final String task;
  private final Election election;
  private final List<Handler<Optional<Mandate>>> handlers = new ArrayList<>();
  private Optional<Mandate> reported = Optional.empty();
  private volatile Runnable removeHook = () -> {};
  private volatile boolean withdrawn;

  Leadership(Context context, String prefix, String task) {
    this.context = context;
    this.task = task;
    ServiceHost host =
        LocalMember.servicesIn(context.owner(), prefix)
            .running()
            .host(new ContextLoop(context), LocalServices.logOf(Leadership.class));
    this.election = new Election(host, SingletonMarker.JSON, task, true, this::changed);
  }

  Leadership start() {
    removeHook = Contexts.onUndeploy(context, this::undeployed);
    election.start();
    return this;
  }

  private Future<Void> undeployed() {
    LoggerFactory.getLogger(Leadership.class)
        .info(
            "No longer a candidate for task {}, because the verticle that called leader() has ended",
            Printable.of(task));
    return close();
  }

  private Mandate mandate(Grant grant) {
    return grant.agreed() ? new Mandate.Agreed(task, grant.fence()) : new Mandate.Likely(task);
  }

  /** Returns the current mandate, or empty if this process is not the leader. */
  public Optional<Mandate> mandate() {
    return election.grant().map(this::mandate);
  }

  /**
   * Registers a handler that receives a mandate when this process becomes the leader, and an empty
   * value when it loses leadership.
   */
  public Leadership onChange(Handler<Optional<Mandate>> handler) {
    context.runOnContext(
        now -> {
          handlers.add(handler);
          if (reported.isPresent()) {
            handler.handle(reported);
          }
        });
    return this;
  }

  /** Withdraws from the election. The future completes when another candidate can take over. */
  @Override
  public Future<Void> close() {
    if (withdrawn) {
      return Future.succeededFuture();
    }
    Promise<Void> done = Promise.promise();
    election.close(
        () -> {
          withdrawn = true;
          removeHook.run();
          done.complete();
        });
    return done.future();
  }

  private void changed(Optional<Grant> grant) {
    reported = grant.map(this::mandate);
    handlers.forEach(handler -> SafeHandlers.on(reported, handler));
  }
}
