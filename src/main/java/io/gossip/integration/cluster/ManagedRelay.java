package io.gossip.integration.cluster;

import io.gossip.node.runtime.RelayClaim;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * The lifecycle of the one relay that the manager runs in the application's Vert.x instance. It is
 * not a deployment, so the application's verticles can still use it while they stop.
 */
final class ManagedRelay {
  private final Context context;
  private final InnerPeer peer;
  private final GossipRelay relay;
  private final RequestRelay requests;
  private final Promise<Void> ready = Promise.promise();

  /** Called on the context that starts the clustered event bus. */
  ManagedRelay(Vertx application, InnerPeer peer, GossipRelay relay) {
    this.context = application.getOrCreateContext();
    this.peer = peer;
    this.relay = relay;
    this.requests = new RequestRelay(context, peer);
  }

  /**
   * Starts the relay right after the event bus. Vert.x accepts no consumer earlier, and hands the
   * instance to the application in the same step, so early requests to the peer are held back.
   *
   * @param startEventBus lets Vert.x finish starting its event bus
   */
  Future<Void> startAfter(Runnable startEventBus) {
    RelayClaim.register(
        context.owner(),
        peer.addresses().prefix(),
        peer.host(),
        peer.node().actualPort(),
        this::stop);
    holdRequestsUntilReady();
    onContext(
            () -> {
              startEventBus.run();
              requests.connectHandlers();
              return relay.deploy(context);
            })
        .onComplete(ready::tryComplete, ready::tryFail);
    return ready();
  }

  Future<Void> ready() {
    return ready.future();
  }

  /** May be called more than once. */
  Future<Void> stop() {
    return ready()
        .transform(
            started ->
                onContext(
                    () -> {
                      requests.close();
                      return relay.stop();
                    }));
  }

  /**
   * Stops without waiting for the start. If the event bus closes during the start, Vert.x never
   * completes the registration of the consumers that it has removed.
   */
  Future<Void> close() {
    ready.tryFail(new IllegalStateException("This node has left its cluster"));
    return stop();
  }

  private void holdRequestsUntilReady() {
    Set<String> served = new HashSet<>(GossipRelay.requests(peer.addresses()));
    served.add(peer.addresses().lead());
    HeldRequests held = new HeldRequests(served);
    EventBus bus = context.owner().eventBus();
    bus.addOutboundInterceptor(held);
    ready()
        .onComplete(
            started -> {
              held.release();
              bus.removeOutboundInterceptor(held);
              // Any earlier, a typed request could overtake the held ones.
              requests.connectCallers();
            });
  }

  private Future<Void> onContext(Callable<Future<?>> action) {
    Promise<Void> done = Promise.promise();
    context.runOnContext(
        now -> {
          try {
            action.call().<Void>mapEmpty().onComplete(done);
          } catch (Exception e) {
            done.fail(e);
          }
        });
    return done.future();
  }
}
