package io.gossip.integration.cluster.eventbus;

import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Passes changed registrations to Vert.x' node selector, but not on the peer's event loop: the
 * thread that updates the selector also sends the messages that arrive meanwhile, and so runs their
 * codecs. A sender applies a pending update itself, so it never uses a list that is older than the
 * one that this node has confirmed to the others. Thread-safe.
 */
public final class SelectorUpdates implements RegistrationListener {
  /** A longer update is stuck in application code, which may be waiting for this sender. */
  private static final long SENDER_WAIT_MILLIS = 1_000;

  private final RegistrationListener selector;
  private final Executor background;
  private final Map<String, RegistrationUpdateEvent> pending = new ConcurrentHashMap<>();
  private final ReentrantLock applying = new ReentrantLock();

  public SelectorUpdates(RegistrationListener selector, Executor background) {
    this.selector = selector;
    this.background = background;
  }

  @Override
  public boolean wantsUpdatesFor(String address) {
    return pending.containsKey(address) || selector.wantsUpdatesFor(address);
  }

  @Override
  public void registrationsUpdated(RegistrationUpdateEvent event) {
    if (pending.put(event.address(), event) == null) {
      background.execute(
          () -> {
            applying.lock();
            try {
              apply(event.address());
            } finally {
              applying.unlock();
            }
          });
    }
  }

  /** Called on the sender's thread before each message. */
  public void beforeSending(String address) {
    try {
      if (pending.containsKey(address)
          && (applying.tryLock() || applying.tryLock(SENDER_WAIT_MILLIS, TimeUnit.MILLISECONDS))) {
        try {
          apply(address);
        } finally {
          applying.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void apply(String address) {
    for (RegistrationUpdateEvent event; (event = pending.get(address)) != null; ) {
      RegistrationUpdateEvent update = event;
      try {
        resetOnFailure(address, () -> selector.registrationsUpdated(update));
      } catch (RuntimeException e) {
        pending.remove(address);
        throw e;
      }
      pending.remove(address, update);
    }
  }

  /**
   * Runs a step in which the selector sends waiting messages. If a codec throws there, the selector
   * would queue all later messages to the address forever, unless it forgets the address.
   */
  public void resetOnFailure(String address, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      selector.registrationsUpdated(new RegistrationUpdateEvent(address, List.of()));
      throw e;
    }
  }
}
