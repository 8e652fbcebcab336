package io.gossip.integration.cluster.eventbus;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.Message;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withdraws this node's registrations at the start of a shutdown and waits for messages in flight.
 * Vert.x itself stops a consumer first and informs the cluster manager afterwards, which loses the
 * messages sent in between. Thread-safe.
 */
public final class Drain {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  /** The time for messages that were sent just before the withdrawal to arrive. */
  private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long POLL_MILLIS = 10;

  private final long limitNanos;

  /** The registrations that other nodes can send to. */
  private final Map<String, Set<RegistrationInfo>> registered = new ConcurrentHashMap<>();

  /** The arrival time of each request without a reply, by reply address. */
  private final Map<String, Long> unanswered = new ConcurrentHashMap<>();

  private volatile long prunedAt = System.nanoTime();
  private volatile long activeAt;
  private volatile boolean draining;

  public Drain(int limitMillis) {
    this.limitNanos = TimeUnit.MILLISECONDS.toNanos(limitMillis);
  }

  public boolean enabled() {
    return limitNanos > 0;
  }

  public void added(String address, RegistrationInfo handler) {
    if (enabled() && !handler.localOnly()) {
      registered.compute(
          address,
          (key, known) -> {
            Set<RegistrationInfo> all = known == null ? ConcurrentHashMap.newKeySet(1) : known;
            all.add(handler);
            return all;
          });
    }
  }

  public void removed(String address, RegistrationInfo handler) {
    registered.computeIfPresent(
        address, (key, all) -> all.remove(handler) && all.isEmpty() ? null : all);
  }

  /** Notes an inbound message. */
  public void receiving(DeliveryContext<Object> delivery) {
    Message<Object> message = delivery.message();
    String replyAddress = message.replyAddress();
    if ((draining || replyAddress != null) && registered.containsKey(message.address())) {
      long now = System.nanoTime();
      if (draining) {
        activeAt = now;
      }
      if (replyAddress != null) {
        unanswered.put(replyAddress, now);
      }
      if (now - prunedAt > limitNanos) {
        prune(now);
      }
    }
  }

  /** Notes an outbound message, and returns whether it is an awaited reply. */
  public boolean answers(DeliveryContext<Object> delivery) {
    boolean awaited = unanswered.remove(delivery.message().address()) != null;
    if (awaited && draining) {
      activeAt = System.nanoTime();
    }
    return awaited;
  }

  /** Consumers need not reply, so no request is awaited for longer than the limit. */
  private void prune(long now) {
    prunedAt = now;
    unanswered.values().removeIf(arrived -> now - arrived > limitNanos);
  }

  /**
   * Completes on the given context within the limit, and never fails.
   *
   * @param shared whether another node consumes an address. Otherwise the address stays registered:
   *     senders have no alternative, and verticles may still use it while they stop.
   * @param withdraw completes once the other nodes have dropped a registration
   */
  public Future<Void> run(
      Context context,
      Predicate<String> shared,
      BiFunction<String, RegistrationInfo, Future<Void>> withdraw) {
    if (registered.isEmpty()) {
      return Future.succeededFuture();
    }
    long deadline = System.nanoTime() + limitNanos;
    activeAt = System.nanoTime();
    draining = true;
    List<Future<Void>> withdrawals = new ArrayList<>();
    registered.forEach(
        (address, all) -> {
          if (shared.test(address)) {
            all.forEach(each -> withdrawals.add(withdraw.apply(address, each)));
          }
        });
    Future<?> withdrawn = Future.join(withdrawals);
    Promise<Void> done = Promise.promise();
    context.runOnContext(now -> await(context, withdrawn, deadline, done));
    return done.future();
  }

  private void await(Context context, Future<?> withdrawn, long deadline, Promise<Void> done) {
    long now = System.nanoTime();
    prune(now);
    if (!withdrawn.isComplete()) {
      activeAt = now;
    }
    if (unanswered.isEmpty() && now - activeAt >= QUIET_NANOS) {
      done.complete();
    } else if (now - deadline >= 0) {
      if (!unanswered.isEmpty()) {
        LOG.warn(
            "Stopping the consumers with {} event bus requests unanswered after {} ms. Increase"
                + " drainMillis if they need longer",
            unanswered.size(),
            TimeUnit.NANOSECONDS.toMillis(limitNanos));
      }
      done.complete();
    } else {
      context.owner().setTimer(POLL_MILLIS, due -> await(context, withdrawn, deadline, done));
    }
  }
}
