package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.GossipOptions;
import io.gossip.node.Waiting;
import io.gossip.web.WebOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Starts one node for each row of the manual's table of both readiness checks. */
@Timeout(180)
@Slow
class ReadinessTableTest {
  private static final String SELF = "self";
  private static final String UNKNOWN = "nowhere.invalid:7946";
  private static final String ALSO_UNKNOWN = "elsewhere.invalid:7946";
  private static final long WAIT_MILLIS = 30_000;

  /** Longer than a ready node needs to show it after the wait. */
  private static final long WATCH_MILLIS = WAIT_MILLIS + 10_000;

  private record Setup(int expectNodes, List<String> seeds) {
    Setup(int expectNodes, String... seeds) {
      this(expectNodes, List.of(seeds));
    }
  }

  /** One cell of the table, and the time from the node's start to its first success. */
  private static final class Check {
    final String name;
    final String promised;
    final long startedAt;
    final Supplier<Future<Boolean>> ready;
    volatile long readyAfter = Long.MAX_VALUE;

    Check(String name, String promised, long startedAt, Supplier<Future<Boolean>> ready) {
      this.name = name;
      this.promised = promised;
      this.startedAt = startedAt;
      this.ready = ready;
    }

    Future<Boolean> ask() {
      return ready
          .get()
          .onSuccess(
              yes -> readyAfter = yes ? Math.min(readyAfter, now() - startedAt) : readyAfter);
    }
  }

  private final ReadinessChecks http = new ReadinessChecks();
  private final List<Future<Vertx>> nodes = new ArrayList<>();
  private final List<Check> checks = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    within(60, Future.join(nodes.stream().map(node -> node.compose(Vertx::close)).toList()));
    within(60, http.vertx.close());
  }

  @Test
  void bothChecksDoWhatTheManualSays() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress())) {
      String refusing = "127.0.0.1:" + LoopbackPorts.next();
      int serving = LoopbackPorts.next();
      int waiting = LoopbackPorts.next();
      Map<String, Setup> setups =
          Map.of(
              "It meets a serving member",
                  new Setup(1, "127.0.0.1:" + serving, UNKNOWN, ALSO_UNKNOWN),
              "Most seeds are stale, and all members are new",
                  new Setup(1, "127.0.0.1:" + waiting, UNKNOWN, ALSO_UNKNOWN),
              "It is its only seed", new Setup(1, SELF),
              "It is a seed, and the others refuse connections", new Setup(1, SELF, refusing),
              "It is a seed, and the others do not resolve", new Setup(1, SELF, UNKNOWN),
              "It is not a seed, and all seeds refuse connections", new Setup(1, refusing),
              "It is not a seed, and no seed resolves", new Setup(1, UNKNOWN),
              "Another seed is silent or has no route",
                  new Setup(1, SELF, "127.0.0.1:" + silent.getLocalPort()),
              "`expectNodes` is unmet, and it is its only seed", new Setup(2, SELF),
              "`expectNodes` is unmet, and it has other seeds", new Setup(2, SELF, refusing));
      Map<String, List<String>> table = table();
      assertThat(table.keySet()).isEqualTo(setups.keySet());
      table.forEach((situation, cells) -> start(situation, setups.get(situation), cells));
      // These start last, so that the end of their wait cannot shorten that of a row.
      startSeed(serving, SELF);
      startSeed(waiting, SELF, UNKNOWN, ALSO_UNKNOWN);
      within(60, Future.all(nodes));

      long end = now() + WATCH_MILLIS;
      Waiting.until(
          http.vertx,
          90,
          () ->
              http.vertx
                  .timer(250)
                  .compose(due -> Future.all(checks.stream().map(Check::ask).toList())),
          asked -> now() > end);
    }
    checks.forEach(ReadinessTableTest::verify);
  }

  private static void verify(Check check) {
    var readyAfter = assertThat(check.readyAfter).as(check.name);
    switch (check.promised) {
      case "At once" -> readyAfter.isLessThan(WAIT_MILLIS);
      case "After 5 s" -> readyAfter.isBetween(5_000L, WAIT_MILLIS);
      case "After 30 s" -> readyAfter.isBetween(WAIT_MILLIS, Long.MAX_VALUE - 1);
      case "No" -> readyAfter.isEqualTo(Long.MAX_VALUE);
      default -> throw new AssertionError("unknown cell: " + check.promised);
    }
  }

  private static Map<String, List<String>> table() throws Exception {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    Files.readAllLines(Path.of("src/main/asciidoc/operate.adoc")).stream()
        .dropWhile(line -> !line.equals("|Situation |`/health/ready` |`ready()`"))
        .skip(2)
        .takeWhile(line -> !line.equals("|==="))
        .map(line -> List.of(line.substring(1).split(" \\|", -1)))
        .forEach(cells -> rows.put(cells.get(0), cells.subList(1, cells.size())));
    return rows;
  }

  private static GossipClusterOptions options(int port, List<String> seeds) {
    List<String> named =
        seeds.stream().map(seed -> seed.equals(SELF) ? "127.0.0.1:" + port : seed).toList();
    return new GossipClusterOptions()
        .setSharedData("memory")
        .setExpectNodes(1)
        .setGossip(
            new GossipOptions()
                .setHost("127.0.0.1")
                .setPort(port)
                .setSeeds(named)
                .setEncrypt(GossipOptions.NO_ENCRYPTION));
  }

  private void startSeed(int port, String... seeds) {
    GossipClusterManager manager = new GossipClusterManager(options(port, List.of(seeds)));
    nodes.add(Managers.start(manager, new VertxOptions()));
  }

  private void start(String situation, Setup setup, List<String> cells) {
    int web = LoopbackPorts.next();
    GossipClusterOptions options =
        options(LoopbackPorts.next(), setup.seeds()).setWeb(new WebOptions().setPort(web));
    options.setExpectNodes(setup.expectNodes());
    GossipClusterManager manager = new GossipClusterManager(options);
    long startedAt = now();
    nodes.add(Managers.start(manager, new VertxOptions()));
    Supplier<Future<Boolean>> route = () -> http.ready(web).map(status -> status == 200);
    checks.add(new Check(situation + ": /health/ready", cells.get(0), startedAt, route));
    checks.add(new Check(situation + ": ready()", cells.get(1), startedAt, manager::ready));
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
