package io.gossip.client;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import examples.SingletonCalls;
import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * The other services of a server in a {@link KeyedRollingUpdate}: a singleton, which it calls
 * steadily as the manual shows, and a scheduled job. Each locks a file to notice an overlap.
 */
final class SingletonAndJob extends VerticleBase {
  private static final Duration PERIOD = Duration.ofMillis(200);
  private static final long PAUSE_MILLIS = 50;

  /** These last 10 s, for which the cluster manager also holds a singleton's requests. */
  private static final int RETRIES = 100;

  private final Gossip gossip;
  private final String name;
  private final Path folder;
  private boolean calling = true;
  private Future<?> lastCall = Future.succeededFuture();

  SingletonAndJob(Gossip gossip, String name, Path folder) {
    this.gossip = gossip;
    this.name = name;
    this.folder = folder;
  }

  @Override
  public Future<?> start() {
    GossipClient client = gossip.client();
    return gossip
        .schedule("report", PERIOD, (due, _) -> report(due))
        .compose(_ -> client.singleton("billing", Billing::new))
        .onSuccess(billing -> call(new SingletonCalls(vertx, client, billing)));
  }

  private synchronized void call(SingletonCalls calls) {
    if (calling) {
      lastCall =
          calls
              .invoice(JsonObject.of(), RETRIES)
              .onSuccess(reply -> System.out.println("invoiced by " + reply.getString("by")))
              .onFailure(cause -> fail("invoice", cause))
              .onComplete(_ -> vertx.setTimer(PAUSE_MILLIS, _ -> call(calls)));
    }
  }

  /** Completes when the open call to the singleton has ended. */
  synchronized Future<?> stopCalling() {
    calling = false;
    return lastCall.otherwiseEmpty();
  }

  private Future<?> report(Instant due) {
    return vertx
        .executeBlocking(
            () -> {
              try (var _ = lock("report")) {
                Thread.sleep(PAUSE_MILLIS);
                System.out.println("reported by " + name + "\ndue " + due);
                return due;
              }
            })
        .onFailure(cause -> fail("report", cause));
  }

  private FileChannel lock(String service) throws IOException {
    FileChannel file = FileChannel.open(folder.resolve(service + ".lock"), CREATE, WRITE);
    if (file.tryLock() == null) {
      fail(service, "it still runs on another member");
    }
    return file;
  }

  private void fail(String what, Object cause) {
    System.out.println("failed " + what + " on " + name + ": " + cause);
  }

  private final class Billing extends VerticleBase {
    private FileChannel file;

    @Override
    public Future<?> start() throws IOException {
      file = lock("billing");
      GossipClient.create(vertx)
          .onRequest("invoice", _ -> Future.succeededFuture(JsonObject.of("by", name)));
      return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() throws IOException {
      file.close();
      return Future.succeededFuture();
    }
  }
}
