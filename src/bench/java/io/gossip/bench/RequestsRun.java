package io.gossip.bench;

import io.gossip.client.GossipClient;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * One of the two nodes of {@link RequestsBench}. The first starts the second, and calls it through
 * the event bus and, with vertx-gossip, through the client.
 */
@NullMarked
public final class RequestsRun {
  static final String REQUEST = "request";
  static final String BUS = "bus";
  static final String JSON = "Json";
  static final String BUFFERS = "Buffers";
  static final String SINGLE = "Single";

  private static final int IN_FLIGHT = 64;
  private static final long MEASURE_MILLIS = 3_000;
  private static final JsonObject SMALL = JsonObject.of("key", "customer-4711");
  private static final Buffer LARGE = Buffer.buffer(new byte[10_000]);

  private final String kind;
  private final int eventLoops;
  private final int warmUpSeconds;

  private RequestsRun(String kind, int eventLoops, int warmUpSeconds) {
    this.kind = kind;
    this.eventLoops = eventLoops;
    this.warmUpSeconds = warmUpSeconds;
  }

  /**
   * Takes the manager's name, the number of event loops and the longest warm-up in seconds. The
   * second node also gets the ports of both.
   */
  public static void main(String[] arguments) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler(ClusterRun::fail);
    RequestsRun run =
        new RequestsRun(
            arguments[0], Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
    if (arguments.length == 3) {
      System.out.println(Turns.FIGURES + JsonFormat.text(run.measure(Turns.start())));
    } else {
      run.serve(List.of(Integer.valueOf(arguments[3]), Integer.valueOf(arguments[4])));
    }
    System.exit(0);
  }

  private boolean hasClient() {
    return kind.equals(ClusterKind.GOSSIP.name());
  }

  private Vertx start(int number, List<Integer> ports) {
    VertxOptions options = new VertxOptions().setEventLoopPoolSize(eventLoops);
    options.getEventBusOptions().setHost("127.0.0.1");
    return Vertx.builder()
        .with(options)
        .withClusterManager(ClusterKind.named(kind).manager(number, ports))
        .buildClustered()
        .await();
  }

  private void serve(List<Integer> ports) throws IOException {
    Vertx vertx = start(1, ports);
    vertx
        .deployVerticle(
            context -> {
              if (hasClient()) {
                GossipClient client = GossipClient.create(vertx);
                client.onRequest(JSON, Future::succeededFuture);
                client.onRequestBuffer(BUFFERS, Future::succeededFuture);
              }
              return vertx
                  .eventBus()
                  .consumer("echo", echo -> echo.reply(echo.body()))
                  .completion();
            })
        .await();
    System.out.println("{}");
    // The input ends when the first node has exited.
    System.in.transferTo(OutputStream.nullOutputStream());
  }

  private JsonObject measure(Turns turns) throws Exception {
    List<Integer> ports = ClusterBench.freePorts(2);
    Vertx vertx = start(0, ports);
    List<Object> arguments = new ArrayList<>(List.of(kind, eventLoops, warmUpSeconds));
    arguments.addAll(ports);
    ProcessBuilder command =
        new ProcessBuilder(ChildProcess.java(ClusterBench.FLAGS, RequestsRun.class, arguments))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (ChildProcess receiver = new ChildProcess(command, ChildProcess.JSON_ANSWERS, line -> {})) {
      receiver.answer(Duration.ofMinutes(2));
      ClusterLoad load = load(vertx, receiver.pid());
      add(
          load,
          BUS,
          body -> vertx.eventBus().request("echo", body).map(reply -> reply.body()),
          body -> vertx.eventBus().request("echo", body).map(reply -> reply.body()));
      if (hasClient()) {
        GossipClient client = GossipClient.create(vertx);
        String member = GossipVariant.member(1, ports);
        add(
            load,
            REQUEST,
            body -> client.request(member, JSON, body),
            body -> client.request(member, BUFFERS, body));
      }
      JsonObject figures = load.warmUp(turns::await);
      load.measure(figures, turns::await);
      return figures;
    }
  }

  /** The calls are made in a verticle, as those of an application are. */
  private ClusterLoad load(Vertx vertx, long receiver) {
    Promise<Context> verticle = Promise.promise();
    vertx.deployVerticle(context -> Future.succeededFuture(context).onComplete(verticle)).await();
    ClusterPlan plan =
        new ClusterPlan(
            Set.of(),
            List.of(),
            0,
            IN_FLIGHT,
            0,
            warmUpSeconds * 1_000L,
            MEASURE_MILLIS,
            Path.of(""));
    List<Long> pids = List.of(ProcessHandle.current().pid(), receiver);
    return new ClusterLoad(plan, verticle.future().await(), pids, ClusterNodes::progress);
  }

  private static void add(
      ClusterLoad load,
      String way,
      Function<JsonObject, Future<?>> json,
      Function<Buffer, Future<?>> buffer) {
    load.add(way + JSON, IN_FLIGHT, number -> json.apply(SMALL));
    load.add(way + BUFFERS, IN_FLIGHT, number -> buffer.apply(LARGE));
    load.add(way + SINGLE, 1, number -> json.apply(SMALL));
  }
}
