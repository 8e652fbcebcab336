package io.gossip.routine;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Requests at a steady rate, which does not drop when responses are slow. */
final class Traffic implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 40;

  /**
   * The result of one request.
   *
   * @param sentAt in {@link System#nanoTime}
   * @param host where the load balancer sent it; empty if nowhere
   * @param failure empty if it succeeded
   */
  record Outcome(long sentAt, String host, String failure) {}

  private final Example example;
  private final LoadBalancer balancer;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService clients = Executors.newCachedThreadPool();
  private final Queue<CompletableFuture<Outcome>> requests = new ConcurrentLinkedQueue<>();

  Traffic(Example example, LoadBalancer balancer) {
    this.example = example;
    this.balancer = balancer;
    var _ =
        timer.scheduleWithFixedDelay(
            () -> requests.add(CompletableFuture.supplyAsync(this::send, clients)),
            0,
            INTERVAL_MILLIS,
            MILLISECONDS);
  }

  private Outcome send() {
    long sentAt = System.nanoTime();
    String time = LocalTime.now(ZoneId.systemDefault()) + " ";
    try {
      Http.Response response = example.request(balancer.address());
      String failure = response.status() == 200 ? "" : time + response.status();
      return new Outcome(sentAt, LoadBalancer.hostOf(response), failure);
    } catch (IOException e) {
      return new Outcome(sentAt, "", time + e);
    }
  }

  /** Waits for the requests that were sent since the previous call, and returns their outcomes. */
  List<Outcome> collect() {
    List<Outcome> outcomes = new ArrayList<>();
    for (int sent = requests.size(); sent > 0; sent--) {
      outcomes.add(requests.remove().join());
    }
    return outcomes;
  }

  @Override
  public void close() {
    timer.shutdownNow();
    clients.shutdownNow();
  }
}
