package io.gossip.integration.cluster.eventbus;

import io.gossip.member.Printable;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's messages to addresses whose consumer is moving to another node. Thread-safe. */
final class HeldMessages {
  static final int MAX_HELD = 100_000;

  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private final Executor sender;
  private final Map<String, Queue<Runnable>> queues = new ConcurrentHashMap<>();
  private Set<String> closed = Set.of();
  private int size;
  private boolean warned;

  /** The sender must keep the order. It runs the application's interceptors and codecs. */
  HeldMessages(Executor sender) {
    this.sender = sender;
  }

  /** Whether {@link #hold} may take a message to this address. It does not lock. */
  boolean concerns(String address) {
    return queues.containsKey(address);
  }

  /** Returns false if the caller must send the message itself. */
  synchronized boolean hold(String address, Runnable send) {
    Queue<Runnable> queue = queues.get(address);
    if (queue == null) {
      return false;
    }
    if (size == MAX_HELD) {
      if (!warned) {
        warned = true;
        LOG.warn(
            "{} messages are waiting for singletons that move. Further messages may be lost", size);
      }
      return false;
    }
    size++;
    return queue.add(send);
  }

  /** Holds the messages to these addresses, and sends all others. */
  synchronized void holdOnly(Set<String> addresses) {
    Set<String> before = closed;
    closed = addresses;
    addresses.forEach(address -> queues.computeIfAbsent(address, first -> new ArrayDeque<>()));
    before.stream().filter(address -> !addresses.contains(address)).forEach(this::release);
  }

  synchronized int size() {
    return size;
  }

  synchronized int size(String address) {
    Queue<Runnable> queue = queues.get(address);
    return queue == null ? 0 : queue.size();
  }

  private void release(String address) {
    sender.execute(
        () -> {
          Runnable send = next(address);
          if (send != null) {
            try {
              send.run();
            } catch (RuntimeException e) {
              LOG.error("Cannot send a held message to {}", Printable.of(address), e);
            }
            release(address);
          }
        });
  }

  /** The queue stays until its last message has been sent, so that no new one overtakes it. */
  private synchronized @Nullable Runnable next(String address) {
    Queue<Runnable> queue = queues.get(address);
    if (queue == null || closed.contains(address)) {
      return null;
    }
    if (queue.isEmpty()) {
      queues.remove(address);
      warned = false;
      return null;
    }
    size--;
    return queue.remove();
  }
}
