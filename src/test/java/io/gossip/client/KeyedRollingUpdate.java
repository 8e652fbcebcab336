package io.gossip.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ChildJvm;
import io.gossip.Seeds;
import io.gossip.SpeedLimits;
import io.gossip.app.Gossip;
import io.gossip.harness.Processes;
import io.gossip.member.Member;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Replaces every process of a keyed service under load, with default options and a slow store. Two
 * servers also send, and a front end without shared data only sends. The counters are stored only
 * when they are released, so a request that never ran, a lost save or two overlapping instances
 * leave a wrong count. The servers also offer a {@link SingletonAndJob}.
 */
final class KeyedRollingUpdate implements AutoCloseable {
  private static final int KEYS = System.getProperty("long") == null ? 1_000 : 3_000;
  private static final String FRONT_END = "front";
  private static final List<String> ROLES = List.of("a", "b", FRONT_END);
  private static final int STORE_CONNECTIONS = 4;
  private static final int STORE_MILLIS = 50;

  /** Per process. At a fixed rate, requests would queue until they time out on a slow machine. */
  private static final int MAX_UNANSWERED = SpeedLimits.ENFORCED ? Integer.MAX_VALUE : 150;

  private final Map<String, Process> processes = new LinkedHashMap<>();
  private final List<String> seeds = new ArrayList<>();
  private final Path folder;

  KeyedRollingUpdate(Path folder) {
    this.folder = folder;
  }

  @Override
  public void close() {
    processes.values().forEach(Processes::kill);
  }

  /** Fails if a request does, if an update is lost, or if the job runs twice for one due time. */
  void run(String oldClassPath) throws Exception {
    for (String role : ROLES) {
      start("old-" + role, oldClassPath);
    }
    await(() -> lines("answered ").stream().distinct().count() > KEYS * 0.6);
    awaitSingletonAndJob("old-");
    for (String role : ROLES) {
      String name = "new-" + role;
      start(name, ChildJvm.classPath());
      await(() -> role.equals(FRONT_END) || lines("served by ").contains(name));
      stop("old-" + role);
    }
    awaitSingletonAndJob("new-");
    stop("new-" + FRONT_END);
    // The last server has nobody to pass requests to, so the load ends first.
    List<String> servers = List.of("new-a", "new-b");
    for (String name : servers) {
      stopSending(name);
    }
    for (String name : servers) {
      stop(name);
    }

    assertNoFailure();
    assertThat(lines("due ")).as("the due times of the job's runs").doesNotHaveDuplicates();
    Map<String, Integer> missing = new TreeMap<>();
    lines("sent ").forEach(key -> missing.merge(key, 1, Integer::sum));
    for (String key : List.copyOf(missing.keySet())) {
      missing.merge(key, -read(folder.resolve(key)), Integer::sum);
    }
    missing.values().removeIf(count -> count == 0);
    assertEquals(Map.of(), missing, "updates that the store lacks");
    System.out.println(lines("sent ").size() + " requests");
  }

  private void awaitSingletonAndJob(String generation) throws Exception {
    await(() -> !lines("invoiced by " + generation).isEmpty());
    await(() -> !lines("reported by " + generation).isEmpty());
  }

  private void stopSending(String name) throws Exception {
    processes.get(name).getOutputStream().write('\n');
    processes.get(name).getOutputStream().flush();
    await(() -> !lines(name, "idle").isEmpty());
    await(() -> lines(name, "answered ").size() == lines(name, "sent ").size());
  }

  private void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      assertNoFailure();
      Thread.sleep(250);
    }
  }

  private void assertNoFailure() throws IOException {
    List<String> failures = lines("failed ");
    assertTrue(failures.isEmpty(), () -> failures.size() + " requests failed: " + failures.get(0));
  }

  /** Returns the rest of each line that begins with a prefix, from the output of all processes. */
  private List<String> lines(String prefix) throws IOException {
    List<String> found = new ArrayList<>();
    for (String name : processes.keySet()) {
      found.addAll(lines(name, prefix));
    }
    return found;
  }

  private List<String> lines(String name, String prefix) throws IOException {
    return Files.readAllLines(folder.resolve(name + ".out"), UTF_8).stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  private void start(String name, String classPath) throws Exception {
    Path log = folder.resolve(name + ".log");
    Process process =
        Processes.start(
            ChildJvm.process(
                    "-Dseed=" + Seeds.first(),
                    "-Dlong=" + SpeedLimits.ENFORCED,
                    "-cp",
                    classPath,
                    Counters.class.getName(),
                    name,
                    String.join(",", seeds),
                    folder.toString(),
                    String.valueOf(KEYS))
                .redirectOutput(folder.resolve(name + ".out").toFile())
                .redirectError(log.toFile()));
    processes.put(name, process);
    await(() -> !process.isAlive() || !lines(name + " listens on ").isEmpty());
    assertTrue(process.isAlive(), Files.readString(log));
    seeds.add(lines(name + " listens on ").get(0));
  }

  private void stop(String name) throws Exception {
    Process process = processes.get(name);
    process.toHandle().destroy(); // Process.destroy would also close the input.
    Processes.awaitExit(process, 120, name);
    seeds.remove(lines(name + " listens on ").get(0));
    assertEquals(
        lines(name, "sent ").size(),
        lines(name, "answered ").size() + lines(name, "failed ").size(),
        "requests of " + name + " that ended before it did");
  }

  private static int read(Path file) throws IOException {
    return Files.exists(file) ? Integer.parseInt(Files.readString(file)) : 0;
  }

  /**
   * One process. A request increments a counter. Its handler calls the store, and then sends a
   * second request without waiting for it. The process stops sending when it reads a line. On
   * SIGTERM, only its handlers still send, and it closes Vert.x as soon as the singleton has
   * answered it.
   */
  static final class Counters extends VerticleBase {
    private static volatile boolean sending = true;
    private static volatile boolean idle;

    private final String name;
    private final Path folder;
    private final int keys;
    private final Random random;
    private final AtomicInteger unanswered = new AtomicInteger();
    private KeyedService counters;
    private WorkerExecutor store;

    private Counters(String name, Path folder, int keys) {
      this.name = name;
      this.folder = folder;
      this.keys = keys;
      random = new Random(Seeds.first() + name.hashCode());
    }

    public static void main(String[] args) throws IOException {
      JsonObject peer =
          JsonObject.of("name", args[0], "host", "127.0.0.1", "port", 0, "storage", false)
              .put("seeds", args[1].isEmpty() ? List.of() : List.of(args[1].split(",")));
      JsonObject config = JsonObject.of("gossip", peer);
      if (!args[0].endsWith(FRONT_END)) {
        config.put("sharedData", "memory").put("expectNodes", 1);
      }
      Vertx vertx = Vertx.vertx();
      Gossip gossip = Gossip.start(vertx, config).await();
      SingletonAndJob others = new SingletonAndJob(gossip, args[0], Path.of(args[2]));
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(
                  () -> {
                    others.stopCalling().await();
                    sending = false;
                    vertx.close().await();
                  }));
      Member self = gossip.client().self().await();
      if (!args[0].endsWith(FRONT_END)) {
        vertx.deployVerticle(others).await();
      }
      vertx
          .deployVerticle(new Counters(args[0], Path.of(args[2]), Integer.parseInt(args[3])))
          .await();
      System.out.println(args[0] + " listens on " + self.address());
      while (System.in.read() >= 0) {
        synchronized (Counters.class) {
          idle = true;
          System.out.println("idle");
        }
      }
      // The input ends only if the test has died.
      Runtime.getRuntime().halt(0);
    }

    @Override
    public Future<?> start() {
      store = vertx.createSharedWorkerExecutor("store", STORE_CONNECTIONS);
      counters = GossipClient.create(vertx).keyed("counters");
      if (name.endsWith(FRONT_END)) {
        // A batch takes longer than this interval, so there is always an unanswered request.
        vertx.setPeriodic(8 * STORE_MILLIS, due -> sendBatch(10));
        return Future.succeededFuture();
      }
      return counters
          .serve(
              key -> inStore(() -> new AtomicInteger(read(folder.resolve(key.key())))),
              this::increment,
              (key, counter) ->
                  inStore(() -> Files.writeString(folder.resolve(key.key()), counter.toString())))
          .onSuccess(serving -> vertx.setPeriodic(40, due -> sendBatch(1)));
    }

    private <T> Future<T> inStore(Callable<T> call) {
      return store.executeBlocking(
          () -> {
            Thread.sleep(STORE_MILLIS);
            return call.call();
          },
          false);
    }

    private Future<String> increment(AtomicInteger counter, KeyedRequest request) {
      counter.incrementAndGet();
      if (!request.<Boolean>body()) {
        return Future.succeededFuture(name);
      }
      return inStore(() -> name).andThen(stored -> send(randomKey(), false));
    }

    private String randomKey() {
      return "key-" + random.nextInt(keys);
    }

    private void sendBatch(int size) {
      String key = randomKey();
      for (int i = 0; i < size && sending && unanswered.get() < MAX_UNANSWERED; i++) {
        send(key, true);
      }
    }

    private void send(String key, boolean first) {
      synchronized (Counters.class) {
        if (idle) {
          return;
        }
        System.out.println("sent " + key);
      }
      unanswered.incrementAndGet();
      counters
          .<String>request(key, first)
          .onComplete(ended -> unanswered.decrementAndGet())
          .onSuccess(server -> System.out.println("served by " + server + "\nanswered " + key))
          .onFailure(cause -> System.out.println("failed " + key + " on " + name + ": " + cause));
    }
  }
}
