package examples;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.config.member.ConfigFile;
import io.gossip.harness.Application;
import io.gossip.harness.ChildProcess;
import io.gossip.harness.Poll;
import io.gossip.harness.ProcessCluster;
import io.gossip.integration.cluster.PostgresAgreement;
import io.gossip.integration.cluster.PostgresServer;
import io.gossip.interop.LoopbackPorts;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnectOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@link Chat} on three processes with default options, under load, through a rolling deployment
 * and a crash. The checks use only what the users have seen.
 */
@Slow
@Timeout(900)
class ChatDeploymentTest {
  private static final int PERIOD_SECONDS = 20;
  private static final int LIMIT = 10;
  private static final int CONCURRENT_USERS = 12;
  private static final int USERS = 5_000;

  /** A visit makes no further request after this time, so that it stays within one window. */
  private static final long VISIT_NANOS = TimeUnit.SECONDS.toNanos(25);

  private final ProcessCluster<ChildProcess> cluster =
      new ProcessCluster<>(new Poll(Duration.ofMinutes(3), 100));
  private final List<Integer> gossipPorts = freePorts();
  private final List<Integer> httpPorts = freePorts();
  private final ExecutorService users = Executors.newVirtualThreadPerTaskExecutor();

  /** The ports to which a load balancer would send requests. */
  private final List<Integer> balanced = new CopyOnWriteArrayList<>();

  private final List<ChatClient> loggedIn = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> outcomes = new ConcurrentHashMap<>();
  private final NavigableSet<Instant> announced = new ConcurrentSkipListSet<>();
  private final List<String> repeated = new CopyOnWriteArrayList<>();
  private final AtomicInteger visits = new AtomicInteger();
  private final ChatClient listener = new ChatClient("user0");
  private volatile boolean stopped;
  private @Nullable JsonObject database;
  @TempDir private Path folder;

  private static List<Integer> freePorts() {
    return IntStream.range(0, 3).mapToObj(_ -> LoopbackPorts.next()).toList();
  }

  @AfterEach
  void stop() throws InterruptedException {
    users.shutdownNow();
    cluster.kill(cluster.running());
  }

  @Test
  void withRaft() throws Exception {
    run();
  }

  @Test
  void withPostgres() throws Exception {
    try (PostgresServer postgres = new PostgresServer()) {
      postgres.open();
      database = postgres.database().toJson();
      run();
    }
  }

  private void run() throws Exception {
    Files.writeString(
        folder.resolve("users"),
        IntStream.range(0, USERS).mapToObj(i -> "user.user" + i + "=secret\n").collect(joining()));
    for (int i = 0; i < 3; i++) {
      launch(i, cluster.add(new ChildProcess("chat-" + i, folder.resolve(i + ".log"), "")));
    }
    for (int i = 0; i < 3; i++) {
      awaitReady(i);
    }
    List<Future<Void>> load = new ArrayList<>();
    while (load.size() < CONCURRENT_USERS) {
      load.add(users.submit(this::visitUntilStopped));
    }
    awaitAnnouncement();

    for (int i = 0; i < 3; i++) {
      balanced.remove(/* element */ httpPorts.get(i));
      cluster.stop(List.of(cluster.all().get(i)), 30);
      launch(i, cluster.all().get(i));
      awaitReady(i);
    }
    awaitAnnouncement();
    assertThat(repeated).as("runs that a deployment has repeated").isEmpty();

    int victim = victim();
    cluster.kill(List.of(cluster.all().get(victim)));
    balanced.remove(/* element */ httpPorts.get(victim));
    awaitAnnouncement();
    awaitAnnouncement();

    stopped = true;
    for (Future<Void> user : load) {
      user.get();
    }
    for (ChatClient user : loggedIn) {
      assertThat(user.say(anyPort(), "goodbye")).as("a login that was lost").isIn(204, 429);
    }
    ProcessCluster.log("%d logins, %s, announced %s", loggedIn.size(), outcomes, announced);
    assertThat(outcomes.get("429")).isGreaterThan(100);
    assertThat(Duration.between(announced.first(), announced.last()))
        .as("the time of the runs %s", announced)
        .hasSeconds((announced.size() - 1L) * PERIOD_SECONDS);
  }

  private void launch(int number, ChildProcess process) throws IOException {
    JsonObject gossip =
        JsonObject.of("name", process.name(), "host", "127.0.0.1", "port", gossipPorts.get(number))
            .put("seeds", gossipPorts.stream().map(port -> "127.0.0.1:" + port).toList());
    JsonObject member = JsonObject.of("gossip", gossip);
    JsonObject config =
        JsonObject.of("host", "127.0.0.1", "port", httpPorts.get(number))
            .put("users", folder.resolve("users").toString())
            .put("announceSeconds", PERIOD_SECONDS);
    if (database == null) {
      member.put("sharedData", "disk").put("expectNodes", 3);
      member.put("dataDirectory", folder.resolve("raft-" + number).toString());
    } else {
      config.put("database", database);
    }
    Path file = Files.writeString(folder.resolve(number + ".json"), member.encode());
    process.start(
        ChildProcess.java(
            256,
            ChildJvm.classPath(),
            "-D" + ConfigFile.PROPERTY + "=" + file,
            Member.class.getName(),
            config.encode()),
        _ -> {});
  }

  private JsonObject stats(ChildProcess process) throws IOException {
    return process.call(120, "stats").getJsonObject("result");
  }

  private void awaitReady(int number) throws Exception {
    cluster.await("readiness", () -> !stats(cluster.all().get(number)).containsKey("notReady"));
    int port = httpPorts.get(number);
    if (balanced.isEmpty()) {
      assertThat(listener.login(port)).isEqualTo(200);
    }
    List<Instant> onThisSocket = new ArrayList<>();
    listener.listen(
        port,
        text -> {
          if (text.startsWith("It is ")) {
            Instant due = Instant.parse(text.substring("It is ".length()));
            if (onThisSocket.contains(due)) {
              repeated.add(text);
            }
            onThisSocket.add(due);
            announced.add(due);
          }
        });
    balanced.add(port);
  }

  private void awaitAnnouncement() throws InterruptedException {
    int before = announced.size();
    cluster.await("a run of the job", () -> announced.size() > before);
  }

  /** The Raft leader, or with PostgreSQL the member that runs the job. */
  private int victim() throws IOException {
    for (int i = 0; i < 3; i++) {
      ChildProcess process = cluster.all().get(i);
      JsonObject stats = stats(process);
      if (database == null
          ? process.name().equals(stats.getJsonObject("voting").getString("leader"))
          : stats.getJsonObject("singletons").getBoolean("gossip.job.announce")) {
        return i;
      }
    }
    throw new AssertionError("No member leads");
  }

  private int anyPort() {
    Object[] ports = balanced.toArray();
    return (Integer) ports[ThreadLocalRandom.current().nextInt(ports.length)];
  }

  private Void visitUntilStopped() throws Exception {
    while (!stopped && visits.get() < USERS - CONCURRENT_USERS - 1) {
      ChatClient user = new ChatClient("user" + visits.incrementAndGet());
      if (attempt(() -> user.login(anyPort())) == 200) {
        loggedIn.add(user);
        visit(user);
      }
    }
    return null;
  }

  private void visit(ChatClient user) throws Exception {
    long end = System.nanoTime() + VISIT_NANOS;
    int accepted = 0;
    for (int message = 0; message < 2 * LIMIT && System.nanoTime() - end < 0; message++) {
      int status = attempt(() -> user.say(anyPort(), "hello"));
      assertThat(status).as("a login that was lost").isNotEqualTo(401);
      assertThat(status == 429 && message < LIMIT).as("a refusal below the limit").isFalse();
      accepted += status == 204 ? 1 : 0;
      Thread.sleep(ThreadLocalRandom.current().nextInt(200));
    }
    assertThat(accepted).as("the accepted messages of one window").isLessThanOrEqualTo(LIMIT);
  }

  private interface Request {
    int send() throws IOException, InterruptedException;
  }

  /** Returns the status, or 0 if the connection failed. */
  private int attempt(Request request) throws InterruptedException {
    int status;
    try {
      status = request.send();
    } catch (IOException failed) {
      status = 0;
    }
    outcomes.merge(status == 0 ? "failed" : String.valueOf(status), 1, Integer::sum);
    return status;
  }

  /**
   * Runs four instances of {@link Chat} until SIGTERM, and answers any command with its statistics.
   */
  static final class Member {
    private Member() {}

    /** The argument is the verticle's configuration. With {@code database}, it uses PostgreSQL. */
    public static void main(String[] arguments) {
      JsonObject config = new JsonObject(arguments[0]);
      Vertx vertx = Vertx.vertx();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
      if (config.containsKey("database")) {
        var database = new PgConnectOptions(config.getJsonObject("database"));
        Gossip.start(vertx, () -> new PostgresAgreement(database)).await();
      }
      var options = new DeploymentOptions().setConfig(config).setInstances(ThreeMembers.INSTANCES);
      vertx.deployVerticle(Chat::new, options).await();
      Gossip gossip = Gossip.start(vertx).await();
      Application.serve(vertx.getOrCreateContext(), (_, _) -> gossip.client().stats());
      Runtime.getRuntime().halt(1);
    }
  }
}
