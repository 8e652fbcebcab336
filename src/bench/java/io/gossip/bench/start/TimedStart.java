package io.gossip.bench.start;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Starts Vert.x, and measures the CPU time that an application then takes until its first page. */
final class TimedStart {
  static final String HOST = "127.0.0.1";

  /** It is free, because the benchmark has its own network namespace. */
  static final int WEB_PORT = 8080;

  /** Work that is deferred until after the deployment must count too. */
  private static final long SETTLE_MILLIS = 1_500;

  final Vertx vertx = Vertx.vertx();
  private final long before;
  private long store;

  TimedStart() {
    vertx.deployVerticle(context -> Future.succeededFuture()).await();
    before = cpuMillis();
  }

  void storeOpened() {
    store = cpuMillis() - before;
  }

  /** Requests the first page, closes Vert.x, and prints the times. */
  void finish() throws IOException, InterruptedException {
    Thread.sleep(SETTLE_MILLIS);
    // An HTTP client would add its own classes to the measurement.
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), WEB_PORT)) {
      socket
          .getOutputStream()
          .write(
              ("GET / HTTP/1.0\r\nHost: " + HOST + ":" + WEB_PORT + "\r\n\r\n")
                  .getBytes(StandardCharsets.UTF_8));
      String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!response.startsWith("HTTP/1.0 200")) {
        throw new IOException("the first page failed: " + response);
      }
    }
    long all = cpuMillis() - before;
    vertx.close().await();
    System.out.println(JsonObject.of("vertx", before, "store", store, "all", all).encode());
  }

  private static long cpuMillis() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
  }
}
