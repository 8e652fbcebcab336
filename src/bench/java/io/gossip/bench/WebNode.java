package io.gossip.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.bench.WebBackend.Calls;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A verticle instance of one process of {@link WebBench}. It serves HTTP, and makes its part of the
 * calls.
 */
@NullMarked
public final class WebNode extends VerticleBase {
  static final String REDIS = "redis";

  private static final int INSTANCES = 4;
  private static final int USERS = 25;
  private static final int WINDOWS = 10_000;

  /** A browser. Its requests go to the three processes in turn. */
  private static final class User {
    @Nullable String cookie;
    int requests;
    int count;
  }

  private final WebBackend backend;
  private final List<Integer> httpPorts;
  private final int number;
  private final Map<WebRow, Deque<User>> idle = new EnumMap<>(WebRow.class);
  private Calls calls;
  private HttpClient client;
  private @Nullable SessionHandler sessions;

  private WebNode(WebBackend backend, List<Integer> httpPorts, int number) {
    this.backend = backend;
    this.httpPorts = httpPorts;
    this.number = number;
  }

  /**
   * Takes the system, the number of this process, three cluster ports and three HTTP ports. Each
   * line of the input is a row, the number of callers and the milliseconds of a turn.
   */
  public static void main(String[] arguments) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler(ClusterRun::fail);
    int number = Integer.parseInt(arguments[1]);
    List<Integer> ports = Stream.of(arguments).skip(2).map(Integer::valueOf).toList();
    List<Integer> cluster = ports.subList(0, ClusterBench.NODES);
    List<Integer> http = ports.subList(ClusterBench.NODES, ports.size());
    WebBackend backend =
        switch (arguments[0]) {
          case REDIS -> WebBackend.redis(ports.getFirst());
          case "hazelcast" -> WebBackend.hazelcast(number, cluster);
          default -> WebBackend.gossip(number, cluster);
        };
    List<WebNode> instances = new CopyOnWriteArrayList<>();
    backend
        .vertx()
        .deployVerticle(
            () -> {
              instances.add(new WebNode(backend, http, number));
              return instances.getLast();
            },
            new DeploymentOptions().setInstances(INSTANCES))
        .await();
    System.out.println("{}");
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line; (line = input.readLine()) != null; ) {
      String[] turn = line.split(" ", -1);
      WebRow row = WebRow.valueOf(turn[0]);
      long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(turn[2]));
      List<Future<Long>> callers =
          IntStream.range(0, Integer.parseInt(turn[1]))
              .mapToObj(caller -> instances.get(caller % INSTANCES).call(row, end))
              .toList();
      Future.all(callers).await();
      long sum = callers.stream().mapToLong(Future::result).sum();
      System.out.println(JsonObject.of("calls", sum).encode());
    }
    System.exit(0);
  }

  @Override
  public Future<?> start() {
    client = vertx.createHttpClient();
    Router router = Router.router(vertx);
    router.route().handler(request -> sessions().handle(request));
    router.route("/read").handler(request -> request.end(request.session().get("count") + ""));
    router.route("/change").handler(this::change);
    return backend
        .connect()
        .get()
        .onSuccess(connected -> calls = connected)
        .compose(
            _ ->
                vertx
                    .createHttpServer()
                    .requestHandler(router)
                    .listen(httpPorts.get(number), "127.0.0.1"));
  }

  /** Created on first use, because a baseline may have no store. */
  private SessionHandler sessions() {
    if (sessions == null) {
      sessions = SessionHandler.create(calls.sessions().get());
    }
    return sessions;
  }

  /** Waits for the store, without which the other systems can lose the next change. */
  private void change(RoutingContext request) {
    Session session = request.session();
    if (session.isEmpty()) {
      session.put("data", "x".repeat(Integer.parseInt(request.request().query()))).put("count", 0);
    }
    int count = session.<Integer>get("count") + 1;
    session.put("count", count);
    sessions().flush(request).onComplete(_ -> request.end(count + ""), request::fail);
  }

  /** Makes one call after another, and returns their number. */
  private Future<Long> call(WebRow row, long end) {
    Promise<Long> done = Promise.promise();
    context.runOnContext(_ -> repeat(row, end, 0, done));
    return done.future();
  }

  private void repeat(WebRow row, long end, long made, Promise<Long> done) {
    if (System.nanoTime() - end >= 0) {
      done.complete(made);
    } else {
      callOnce(row).onComplete(_ -> repeat(row, end, made + 1, done), done::fail);
    }
  }

  private Future<?> callOnce(WebRow row) {
    if (row.isLock()) {
      return calls.locks().getLockWithTimeout("lock", 60_000).onSuccess(Lock::release);
    }
    if (row == WebRow.INCREMENT) {
      return calls.increment().apply("rate:" + ThreadLocalRandom.current().nextInt(WINDOWS));
    }
    Deque<User> users =
        idle.computeIfAbsent(
            row, _ -> new ArrayDeque<>(Stream.generate(User::new).limit(USERS).toList()));
    User user = users.remove();
    return request(row, user).onSuccess(_ -> users.add(user));
  }

  /** Fails unless the response shows all earlier changes of the user. */
  private Future<?> request(WebRow row, User user) {
    boolean changes = row.changes() || user.cookie == null;
    String expected = String.valueOf(changes ? ++user.count : user.count);
    int port = httpPorts.get(user.requests++ % httpPorts.size());
    return client
        .request(
            HttpMethod.GET, port, "127.0.0.1", changes ? "/change?" + row.sessionBytes : "/read")
        .compose(
            request ->
                (user.cookie == null ? request : request.putHeader(HttpHeaders.COOKIE, user.cookie))
                    .send())
        .expecting(HttpResponseExpectation.SC_OK)
        .compose(
            response -> {
              String cookie = response.getHeader(HttpHeaders.SET_COOKIE);
              if (cookie != null) {
                user.cookie = cookie.substring(0, cookie.indexOf(';'));
              }
              return response.body();
            })
        .expecting(body -> body.toString().equals(expected));
  }
}
