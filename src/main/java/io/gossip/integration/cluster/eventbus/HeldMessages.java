package io.gossip.integration.cluster.eventbus;

import io.gossip.isolation.Contexts;
import io.gossip.member.internal.Printable;
import io.vertx.core.Context;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's messages to addresses whose consumer is moving to another node. Thread-safe.
 *
 * <p>A message resumes with its sender's context as the current one, but on another thread, as in
 * {@code executeBlocking}. The sender's own thread may be blocked until the reply, or gone with its
 * worker pool, and several threads would not keep the order between senders.
 */
final class HeldMessages {
  static final int MAX_HELD = 100_000;

  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private record Held(String address, @Nullable Context context, Runnable send) {
    void resume() {
      if (context == null) {
        sendOrLog();
      } else {
        Contexts.runWith(context, this::sendOrLog);
      }
    }

    private void sendOrLog() {
      try {
        send.run();
      } catch (RuntimeException e) {
        LOG.error("Cannot send a held message to {}", Printable.of(address), e);
      }
    }
  }

  private final Executor sender;
  private final Queue<Held> waiting = new ArrayDeque<>();
  private final Queue<Held> released = new ArrayDeque<>();

  /** The singletons for which a message is waiting. */
  private final Set<String> stalled = new HashSet<>();

  /** An address stays until the released messages are sent, so that no new one overtakes them. */
  private final Set<String> concerned = ConcurrentHashMap.newKeySet();

  private Set<String> closed = Set.of();
  private Map<String, String> singletons = Map.of();
  private boolean sending;
  private boolean warned;

  /** The sender must keep the order. It runs the application's interceptors and codecs. */
  HeldMessages(Executor sender) {
    this.sender = sender;
  }

  /** Whether {@link #hold} may take a message to this address. It does not lock. */
  boolean concerns(String address) {
    return concerned.contains(address);
  }

  /** Returns false if the caller must send the message itself. */
  synchronized boolean hold(String address, @Nullable Context context, Runnable send) {
    if (!mustWait(address) && !(sending && concerns(address))) {
      return false;
    }
    if (size() == MAX_HELD) {
      if (!warned) {
        warned = true;
        LOG.warn(
            "{} messages are waiting for singletons that move. Further messages may be lost",
            MAX_HELD);
      }
      return false;
    }
    enqueue(new Held(address, context, send));
    return true;
  }

  /**
   * Holds the messages to these addresses, and later ones to the same singleton. Sends all others.
   *
   * @param owners the singleton of each address that shares its order with others
   */
  synchronized void holdOnly(Set<String> addresses, Map<String, String> owners) {
    if (addresses.equals(closed) && owners.equals(singletons)) {
      return;
    }
    closed = addresses;
    singletons = owners;
    concerned.addAll(addresses);
    concerned.addAll(owners.keySet());
    List<Held> all = new ArrayList<>(released);
    all.addAll(waiting);
    released.clear();
    waiting.clear();
    stalled.clear();
    all.forEach(this::enqueue);
    if (!sending) {
      proceed();
    }
  }

  synchronized int size() {
    return waiting.size() + released.size();
  }

  synchronized int size(Set<String> addresses) {
    return (int) waiting.stream().filter(message -> addresses.contains(message.address)).count();
  }

  private boolean mustWait(String address) {
    return closed.contains(address) || stalled.contains(singletons.get(address));
  }

  private void enqueue(Held message) {
    if (mustWait(message.address)) {
      waiting.add(message);
      String singleton = singletons.get(message.address);
      if (singleton != null) {
        stalled.add(singleton);
      }
    } else {
      released.add(message);
    }
  }

  private synchronized void proceed() {
    sending = !released.isEmpty();
    if (sending) {
      sender.execute(this::sendNext);
    } else {
      concerned.removeIf(address -> !closed.contains(address) && !singletons.containsKey(address));
      warned = warned && size() == MAX_HELD;
    }
  }

  private void sendNext() {
    try {
      Held message = next();
      if (message != null) {
        message.resume();
      }
    } finally {
      proceed();
    }
  }

  private synchronized @Nullable Held next() {
    return released.poll();
  }
}
