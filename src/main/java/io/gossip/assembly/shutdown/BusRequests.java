package io.gossip.assembly.shutdown;

import io.gossip.isolation.Contexts;
import io.gossip.isolation.TransparentInterceptor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The event bus requests that one Vert.x instance has received and not yet answered. It observes
 * nothing until a singleton or the cluster manager needs a {@link Drain}. Thread-safe.
 */
@NullMarked
public final class BusRequests {
  /** The cluster manager's part in a drain. */
  public interface Cluster {
    long drainMillis();

    /** Whether other nodes can send to a consumer of this address on this node. */
    boolean consumes(String address);

    void receiving(DeliveryContext<Object> delivery);

    /** Observes a message that is not a reply, and returns false if it holds the message back. */
    boolean sending(DeliveryContext<Object> delivery);

    /** Starts to drain all consumers, unless no other node could be sending to them. */
    Optional<Drain> drainNode();

    /** Completes once the nodes have stopped sending to a singleton that is about to end. */
    Future<?> handOver(String singleton, Drain.Scope scope, Future<?> ended);
  }

  /**
   * Consumers need not reply. A request is forgotten when they drop it, and not at a certain age,
   * at which it might be about to succeed.
   */
  static final class Request extends WeakReference<Message<Object>> {
    final boolean clusterWide;
    final String replyAddress;
    final Context consumer;
    volatile Runnable onAnswer = () -> {};

    Request(
        Message<Object> message,
        Context consumer,
        boolean clusterWide,
        ReferenceQueue<Object> dropped) {
      super(message, dropped);
      this.clusterWide = clusterWide;
      this.replyAddress = message.replyAddress();
      this.consumer = Contexts.root(consumer);
    }
  }

  final Vertx vertx;
  final List<Drain> drains = new CopyOnWriteArrayList<>();

  /** By reply address. */
  final Map<String, Request> open = new ConcurrentHashMap<>();

  private final ReferenceQueue<Object> dropped = new ReferenceQueue<>();
  private boolean observing;
  private volatile @Nullable Cluster cluster;

  public BusRequests(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Starts to observe the event bus, unless it already does. */
  public synchronized void observe() {
    if (!observing) {
      observing = true;
      vertx.eventBus().addInboundInterceptor(this::receiving);
      vertx.eventBus().addOutboundInterceptor(new TransparentInterceptor(vertx, this::sending));
    }
  }

  /** Observes the event bus together with the cluster manager. */
  public void observeWith(Cluster manager) {
    cluster = manager;
    observe();
  }

  public Optional<Cluster> cluster() {
    return Optional.ofNullable(cluster);
  }

  /** Whether a consumer to which other nodes could send has a request to answer. */
  public boolean anyClusterWide() {
    return open.values().stream().anyMatch(request -> request.clusterWide);
  }

  private void receiving(DeliveryContext<Object> delivery) {
    Cluster manager = cluster;
    if (manager != null) {
      manager.receiving(delivery);
    }
    Message<Object> message = delivery.message();
    if (message.replyAddress() != null) {
      Context consumer = vertx.getOrCreateContext();
      if (!admit(new Request(message, consumer, clusterWide(message), dropped))) {
        message.reply(
            new ReplyException(
                ReplyFailure.NO_HANDLERS, "No handlers for address " + message.address()));
        return;
      }
    } else if (!drains.isEmpty() && clusterWide(message)) {
      Context consumer = vertx.getOrCreateContext();
      drains.forEach(drain -> drain.messageArrived(delivery, consumer));
    }
    delivery.next();
  }

  private boolean clusterWide(Message<Object> message) {
    Cluster manager = cluster;
    return manager != null && manager.consumes(message.address());
  }

  private boolean admit(Request request) {
    while (dropped.poll() instanceof Request forgotten) {
      open.remove(forgotten.replyAddress);
    }
    open.put(request.replyAddress, request);
    return drains.isEmpty() || drains.stream().allMatch(drain -> drain.admits(request));
  }

  private boolean sending(DeliveryContext<Object> delivery) {
    Request answered = open.remove(delivery.message().address());
    if (answered != null) {
      answered.onAnswer.run();
      drains.forEach(drain -> drain.progressed(answered));
      return true;
    }
    drains.forEach(drain -> drain.sending(delivery.message()));
    Cluster manager = cluster;
    return manager == null || manager.sending(delivery);
  }
}
