package io.gossip.bench;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Measures three etcd members with default settings. Calls go to a follower over one gRPC
 * connection. The two request messages are simple enough to need no protobuf library.
 */
@NullMarked
final class EtcdCluster {
  static final String NAME = "etcd";
  private static final int MEMBERS = 3;
  private static final long START_SECONDS = 60;
  private static final int GRPC_HEADER = 5;

  private EtcdCluster() {}

  /**
   * Returns the program that {@code ETCD} names, or the one on the {@code PATH}.
   *
   * @throws IllegalArgumentException if there is none
   */
  static Path program() {
    String named = Objects.requireNonNullElse(System.getenv("ETCD"), "");
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
    Stream<Path> candidates =
        named.isEmpty()
            ? Pattern.compile(Pattern.quote(File.pathSeparator))
                .splitAsStream(path)
                .map(folder -> Path.of(folder, NAME))
            : Stream.of(Path.of(named));
    return candidates
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "--managers lists etcd, which was not found; add it to the PATH or set ETCD"));
  }

  static JsonObject measure(ClusterPlan plan, Consumer<String> progress)
      throws IOException, InterruptedException {
    List<Integer> ports = ClusterBench.freePorts(2 * MEMBERS);
    List<ChildProcess> members = new ArrayList<>();
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    try {
      List<Long> pids = new ArrayList<>(List.of(ProcessHandle.current().pid()));
      for (int number = 0; number < MEMBERS; number++) {
        members.add(start(number, ports, plan.directory()));
        pids.add(members.get(number).pid());
      }
      Context context = vertx.getOrCreateContext();
      Promise<Integer> follower = Promise.promise();
      findFollower(vertx, vertx.createHttpClient(), ports, 0, follower);
      int port = follower.future().await(START_SECONDS, TimeUnit.SECONDS);
      ClusterLoad load = new ClusterLoad(plan, context, pids, progress);
      load.addMapRows(new Client(vertx, port));
      JsonObject figures = load.warmUp(() -> {});
      load.measure(figures, () -> {});
      return figures;
    } catch (TimeoutException e) {
      throw new IOException("the benchmark with etcd did not finish: etcd did not respond", e);
    } finally {
      vertx.close().await();
      members.forEach(ChildProcess::close);
    }
  }

  /** The client ports come first in the list, then the peer ports. */
  private static ChildProcess start(int number, List<Integer> ports, Path directory)
      throws IOException {
    String client = url(ports.get(number));
    String peer = url(ports.get(MEMBERS + number));
    String cluster =
        IntStream.range(0, MEMBERS)
            .mapToObj(each -> "member-" + each + "=" + url(ports.get(MEMBERS + each)))
            .collect(Collectors.joining(","));
    ProcessBuilder command =
        new ProcessBuilder(
                program().toString(),
                "--name=member-" + number,
                "--data-dir=" + directory.resolve("member-" + number),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + cluster)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    return new ChildProcess(command, ChildProcess.NO_ANSWERS, line -> {});
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  private static void findFollower(
      Vertx vertx, HttpClient http, List<Integer> ports, int attempt, Promise<Integer> found) {
    int port = ports.get(attempt % MEMBERS);
    http.request(HttpMethod.GET, port, "127.0.0.1", "/metrics")
        .compose(request -> request.send().compose(HttpClientResponse::body))
        .map(Buffer::toString)
        .expecting(metrics -> metrics.contains("\netcd_server_has_leader 1"))
        .expecting(metrics -> metrics.contains("\netcd_server_is_leader 0"))
        .onComplete(
            metrics -> found.complete(port),
            problem ->
                vertx.setTimer(200, due -> findFollower(vertx, http, ports, attempt + 1, found)));
  }

  /** A gRPC message whose fields, numbered from 1, are strings. */
  static Buffer request(String... fields) {
    Buffer message = Buffer.buffer(new byte[GRPC_HEADER]);
    for (int i = 0; i < fields.length; i++) {
      Buffer field = Buffer.buffer(fields[i]);
      message.appendByte((byte) ((i + 1) << 3 | 2));
      int length = field.length();
      for (; length >= 0x80; length >>>= 7) {
        message.appendByte((byte) (length | 0x80));
      }
      message.appendByte((byte) length).appendBuffer(field);
    }
    return message.setInt(1, message.length() - GRPC_HEADER);
  }

  private static final class Client implements ClusterLoad.Store {
    private final HttpClient http;

    Client(Vertx vertx, int port) {
      http =
          vertx.createHttpClient(
              new HttpClientOptions()
                  .setDefaultHost("127.0.0.1")
                  .setDefaultPort(port)
                  .setProtocolVersion(HttpVersion.HTTP_2)
                  .setHttp2ClearTextUpgrade(false));
    }

    @Override
    public Future<?> put(String key, String value) {
      return call("/etcdserverpb.KV/Put", request(key, value));
    }

    /** A range request is linearizable by default. Its response repeats a key that was found. */
    @Override
    public Future<Boolean> get(String key) {
      return call("/etcdserverpb.KV/Range", request(key))
          .map(response -> response.toString("ISO-8859-1").contains(key));
    }

    private Future<Buffer> call(String method, Buffer message) {
      return http.request(HttpMethod.POST, method)
          .compose(
              request ->
                  request
                      .putHeader("content-type", "application/grpc")
                      .putHeader("te", "trailers")
                      .send(message)
                      .compose(response -> response.body().map(body -> checked(response, body))));
    }

    private static Buffer checked(HttpClientResponse response, Buffer body) {
      if (!"0".equals(response.getTrailer("grpc-status"))) {
        String cause = response.getTrailer("grpc-message");
        throw new IllegalStateException(
            "etcd refused a call: " + (cause == null ? response.getHeader("grpc-message") : cause));
      }
      return body;
    }
  }
}
