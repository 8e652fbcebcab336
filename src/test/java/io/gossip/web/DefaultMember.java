package io.gossip.web;

import io.gossip.ChildJvm;
import io.gossip.app.Gossip;
import io.gossip.cli.Main;
import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A member with default options in a process of its own, so that its whole log can be read. */
final class DefaultMember implements AutoCloseable {
  enum Entry {
    VERTICLE,
    START,
    MANAGER,
    AGENT,
    CREATE,
    MOUNT
  }

  private static final String STARTED = "the member listens on";
  private static final Pattern LINK = Pattern.compile("Open the dashboard with (file:\\S+)");

  final int port = LoopbackPorts.next();
  final JsonObject web = JsonObject.of("port", port);
  final Map<String, String> environment = new HashMap<>();
  private final Path folder;
  private Process process;

  DefaultMember(Path folder) {
    this.folder = folder;
  }

  void start(Entry entry) throws Exception {
    ProcessBuilder java =
        ChildJvm.process("-Djava.io.tmpdir=" + folder, "-cp", ChildJvm.classPath());
    java.command()
        .addAll(
            entry == Entry.AGENT
                ? List.of(
                    Main.class.getName(),
                    "agent",
                    "--bind=127.0.0.1:0",
                    "--db=none",
                    "--web=127.0.0.1:" + port)
                : List.of(DefaultMember.class.getName(), entry.name(), web.encode()));
    java.environment().keySet().removeAll(List.of("RUNTIME_DIRECTORY", "XDG_RUNTIME_DIR"));
    java.environment().putAll(environment);
    process =
        Processes.start(
            java.redirectErrorStream(true).redirectOutput(folder.resolve("log").toFile()));
    boolean mounted = entry == Entry.CREATE || entry == Entry.MOUNT;
    new Poll(Duration.ofSeconds(90), 50)
        .untilValue(
            "the start",
            this::log,
            log -> log.contains(" listens on") && (mounted || LINK.matcher(log).find()),
            () -> "");
  }

  String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  String link() throws IOException {
    Matcher link = LINK.matcher(log());
    return link.find() ? link.group(1) : "";
  }

  /** The files that contain a token. */
  List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(file -> file.getFileName().toString().startsWith("gossip-web-")).toList();
    }
  }

  void signal(String name) throws Exception {
    Processes.runChecked(new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())), 20);
  }

  void stop() {
    Processes.stop(List.of(process), 30);
  }

  /** Ends the process as a crash would. */
  @Override
  public void close() {
    if (process != null) {
      Processes.kill(process);
    }
  }

  public static void main(String[] arguments) {
    Entry entry = Entry.valueOf(arguments[0]);
    WebOptions web = new WebOptions(new JsonObject(arguments[1]));
    GossipOptions peer = new GossipOptions().setPort(0);
    Vertx vertx = entry == Entry.MANAGER ? clustered(peer, web) : Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    if (entry == Entry.VERTICLE || entry == Entry.CREATE) {
      vertx.deployVerticle(new GossipVerticle(peer)).await();
    }
    Future<?> started =
        switch (entry) {
          case VERTICLE -> vertx.deployVerticle(new WebVerticle(web));
          case START -> fourTimes(vertx, () -> Gossip.start(vertx, null, peer, web));
          case CREATE ->
              serve(
                  vertx,
                  web.getPort(),
                  router ->
                      GossipDashboard.create(vertx, new WebOptions())
                          .map(created -> created.mount(router, "/gossip")));
          case MOUNT ->
              serve(
                  vertx,
                  web.getPort(),
                  router ->
                      Gossip.start(vertx, null, peer, null)
                          .compose(gossip -> gossip.mount(router, "/gossip")));
          default -> Future.succeededFuture();
        };
    started.await();
    System.out.println(STARTED + " " + web.getPort());
  }

  private static Vertx clustered(GossipOptions peer, WebOptions web) {
    GossipClusterOptions options =
        new GossipClusterOptions()
            .setSharedData("memory")
            .setExpectNodes(1)
            .setGossip(peer)
            .setWeb(web);
    return Vertx.builder()
        .withClusterManager(new GossipClusterManager(options))
        .buildClustered()
        .await();
  }

  private static Future<String> serve(Vertx vertx, int port, Function<Router, Future<?>> mount) {
    return fourTimes(
        vertx,
        () -> {
          Router router = Router.router(vertx);
          return mount
              .apply(router)
              .compose(
                  mounted ->
                      vertx.createHttpServer().requestHandler(router).listen(port, "127.0.0.1"));
        });
  }

  private static Future<String> fourTimes(Vertx vertx, Supplier<Future<?>> start) {
    Supplier<Deployable> instances = () -> context -> start.get();
    return vertx.deployVerticle(instances, new DeploymentOptions().setInstances(4));
  }
}
