package io.gossip.integration.cluster.eventbus;

import static java.util.stream.Collectors.toSet;

import io.gossip.bus.internal.VertxNode;
import io.gossip.member.MemberEvent;
import io.gossip.node.runtime.NodeListener;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Steers {@code send} and {@code request} away from nodes that cannot be reached. Its timer runs
 * only while the application sends to addresses with consumers on several nodes. Except for {@link
 * #sending}, it is used on the peer's context.
 */
public final class Routing implements NodeListener {
  private static final long TICK_MILLIS = 100;

  /** A node stays in use for 10 s after the last message that it could have received. */
  private static final long IN_USE_TICKS = 100;

  private final BusNodes nodes;
  private final NodeReachability reachability;
  private final boolean enabled;
  private final Set<String> sentTo = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean ticking = new AtomicBoolean();
  private final Map<String, Long> lastUsed = new HashMap<>();

  /** The nodes that messages were actually steered away from. */
  private final Set<String> avoided = new HashSet<>();

  private volatile @Nullable Started started;
  private long ticks;

  private record Started(InnerPeer peer, String self, BusProbe probe) {}

  public Routing(BusNodes nodes, int maxAvoidedPercent) {
    this.nodes = nodes;
    this.reachability = new NodeReachability(nodes::respondsToProbes, maxAvoidedPercent);
    this.enabled = maxAvoidedPercent > 0;
  }

  public boolean enabled() {
    return enabled;
  }

  public void start(InnerPeer peer, String self, BusProbe probe) {
    started = new Started(peer, self, probe);
  }

  /** Notes an outbound message; called on any thread. */
  public void sending(DeliveryContext<Object> delivery) {
    String address = delivery.message().address();
    Started running = started;
    if (running != null && delivery.send() && nodes.shared(address) && !sentTo.contains(address)) {
      sentTo.add(address);
      if (ticking.compareAndSet(false, true)) {
        running.peer().call(() -> tick(running));
      }
    }
  }

  @Override
  public void changed(MemberEvent event) {
    String id = nodes.all().id(event.member().name());
    if (!enabled || id == null) {
      return;
    }
    switch (event.member().state()) {
      case ALIVE -> reachability.alive(id);
      case SUSPECT -> reachability.suspected(id);
      case DEAD -> reachability.failed(id);
      case LEAVING, LEFT -> reachability.left(id);
    }
    nodes.avoid(reachability.avoidance());
  }

  private Future<Void> tick(Started running) {
    ticks++;
    for (Iterator<String> addresses = sentTo.iterator(); addresses.hasNext(); ) {
      String address = addresses.next();
      addresses.remove();
      nodes.consumerNodes(address).forEach(id -> lastUsed.put(id, ticks));
      avoided.addAll(nodes.avoidedNodes(address));
    }
    lastUsed.remove(running.self());
    lastUsed
        .entrySet()
        .removeIf(use -> ticks - use.getValue() > IN_USE_TICKS || nodes.info(use.getKey()) == null);
    avoided.retainAll(lastUsed.keySet());
    avoided.retainAll(reachability.avoidance().nodes());
    return unresponsive(running)
        .map(
            silent -> {
              reachability.unresponsive(silent);
              nodes.avoid(reachability.avoidance());
              reachability.startProbes(lastUsed.keySet()).forEach(each -> probe(running, each));
              scheduleTick(running);
              return null;
            });
  }

  private Future<List<String>> unresponsive(Started running) {
    Map<String, String> ids = new HashMap<>();
    lastUsed.keySet().forEach(id -> ids.put(VertxNode.member(id), id));
    return running
        .peer()
        .node()
        .unresponsive(ids.keySet(), avoided.stream().map(VertxNode::member).collect(toSet()))
        .map(names -> names.stream().map(ids::get).toList())
        .otherwise(List.of());
  }

  private void scheduleTick(Started running) {
    if (lastUsed.isEmpty()) {
      ticking.set(false);
      // A sender that still saw the flag set has not started the timer.
      if (sentTo.isEmpty() || !ticking.compareAndSet(false, true)) {
        return;
      }
    }
    running.peer().vertx().setTimer(TICK_MILLIS, due -> tick(running));
  }

  private void probe(Started running, NodeReachability.Outage outage) {
    running
        .probe()
        .send(outage.node)
        .onComplete(
            result ->
                running
                    .peer()
                    .call(
                        () -> {
                          reachability.probeEnded(outage, result.succeeded());
                          nodes.avoid(reachability.avoidance());
                          return Future.succeededFuture();
                        }));
  }
}
