package io.gossip.client;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Verticles that record, in one sequence, when their start begins and when their stop ends. */
public final class RecordedVerticles {
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

  /** Returns a verticle that records {@code start NAME} and {@code stopped NAME}. */
  public Deployable verticle(String name, long stopMillis) {
    return new VerticleBase() {
      @Override
      public Future<?> start() {
        record("start " + name);
        return Future.succeededFuture();
      }

      @Override
      public Future<?> stop() {
        return vertx.timer(stopMillis).onSuccess(due -> record("stopped " + name));
      }
    };
  }

  public void record(String event) {
    events.add(event);
  }

  /** Waits for the next event. */
  public String next() throws InterruptedException {
    String event = events.poll(45, TimeUnit.SECONDS);
    assertNotNull(event, "no further event");
    return event;
  }

  /** Waits for this many events. */
  public List<String> next(int count) throws InterruptedException {
    List<String> next = new ArrayList<>();
    while (next.size() < count) {
      next.add(next());
    }
    return next;
  }

  /** Returns the events that have not been taken. */
  public List<String> remaining() {
    return List.copyOf(events);
  }
}
