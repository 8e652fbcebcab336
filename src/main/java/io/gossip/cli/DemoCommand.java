package io.gossip.cli;

import io.gossip.bus.internal.Addresses;
import io.gossip.cli.agent.Lifetime;
import io.gossip.cli.agent.StartFailure;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.HostPort;
import io.gossip.cli.common.SimulatedHeap;
import io.gossip.cli.common.SmallVertx;
import io.gossip.cli.common.TemporaryFolder;
import io.gossip.cli.common.Tty;
import io.gossip.cli.common.WrongUsage;
import io.gossip.cli.demo.DemoCluster;
import io.gossip.cli.demo.DemoPage;
import io.gossip.cli.sim.SimulatedGroup;
import io.gossip.config.input.Loopback;
import io.gossip.isolation.Workers;
import io.gossip.member.HostAndPort;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code gossip demo}: a group on this machine and its dashboard, until Ctrl-C. */
@Command(
    name = "demo",
    description =
        "Run a demo cluster and its dashboard in a single process. The peers run a keyed service"
            + " and a singleton under load, and the dashboard can crash, pause, cut off, restart"
            + " and add them.",
    mixinStandardHelpOptions = true)
final class DemoCommand implements Callable<Integer> {
  private static final int MAX_PEERS = 200;
  private static final int MAX_NODES = 9;
  private static final int MAX_SIMULATED = 5_000;
  private static final int START_SECONDS = 60;

  @Spec private CommandSpec command;

  @Option(
      names = "--peers",
      paramLabel = "N",
      defaultValue = "5",
      description = "Number of peers, 1 to " + MAX_PEERS + " (default: ${DEFAULT-VALUE}).")
  private int count;

  @Option(
      names = "--web",
      paramLabel = "HOST:PORT",
      defaultValue = "127.0.0.1:8080",
      description =
          "Listen address of the dashboard. Port 0 selects a free port (default:"
              + " ${DEFAULT-VALUE}).")
  private String web;

  @Option(
      names = "--simulated",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Run N simulated peers instead of real ones, 2 to "
              + MAX_SIMULATED
              + ", without the application and the controls.")
  private int simulated;

  @Option(
      names = "--clustered",
      description =
          "Run the peers as clustered Vert.x nodes, at most "
              + MAX_NODES
              + ", whose application also uses maps, counters, locks and the event bus.")
  private boolean clustered;

  @Override
  public Integer call() throws Exception {
    if (clustered) {
      return clustered();
    }
    return simulated == 0 ? onSockets() : simulated();
  }

  private int clustered() throws Exception {
    if (simulated != 0) {
      throw new WrongUsage("--clustered and --simulated cannot be combined");
    }
    if (count < 1 || count > MAX_NODES) {
      throw new WrongUsage(
          "--peers must be between 1 and " + MAX_NODES + " with --clustered, was " + count);
    }
    HostAndPort at = HostPort.parse("--web", web);
    say(
        "starting "
            + count
            + (count == 1 ? " clustered node" : " clustered nodes")
            + " on this machine");
    return run(at, "nodes");
  }

  private int run(HostAndPort at, String noun) throws Exception {
    Vertx vertx = SmallVertx.create(1);
    Path folder = TemporaryFolder.create("gossip-demo");
    DemoCluster cluster = new DemoCluster(vertx, folder, clustered);
    Lifetime.endsWith(vertx, () -> cluster.stop().eventually(() -> delete(vertx, folder)));
    WebVerticle page = serveDashboard(vertx, at, cluster);
    cluster.startPeer();
    say("dashboard " + link(page, at));
    for (int i = 1; i < count; i++) {
      cluster.startPeer();
    }
    cluster.startApplication();
    say("all " + noun + " started; press Ctrl-C to stop the demo");
    Lifetime.untilStopped();
    return 0;
  }

  /** Beyond loopback, actions need the token. A journal has other readers than a terminal. */
  private static String link(WebVerticle page, HostAndPort at) {
    return Tty.interactive() && !Loopback.is(at.host()) ? page.ownerUrl() : page.url();
  }

  private static WebVerticle serveDashboard(
      Vertx vertx, HostAndPort at, @Nullable DemoCluster cluster) throws Exception {
    WebVerticle page = DemoPage.verticle(vertx, at, cluster);
    try {
      vertx.deployVerticle(page).await(START_SECONDS, TimeUnit.SECONDS);
    } catch (Exception e) { // Vert.x throws the cause as it is, checked or not.
      throw taken(at, e);
    }
    return page;
  }

  private int simulated() throws Exception {
    if (simulated < 2 || simulated > MAX_SIMULATED) {
      throw new WrongUsage(
          "--simulated must be between 2 and " + MAX_SIMULATED + ", was " + simulated);
    }
    SimulatedHeap.check("--simulated " + simulated, simulated);
    HostAndPort at = HostPort.parse("--web", web);
    say("simulating " + simulated + " peers");
    Vertx vertx = SmallVertx.create(2);
    Lifetime.endsWith(vertx, Future::succeededFuture);
    SimulatedGroup group =
        new SimulatedGroup(simulated, Addresses.DEFAULT_PREFIX, System.nanoTime());
    vertx.deployVerticle(group).await(START_SECONDS, TimeUnit.SECONDS);
    say("dashboard " + link(serveDashboard(vertx, at, null), at));
    say("press Ctrl-C to stop the demo");
    Lifetime.untilStopped();
    return 0;
  }

  private int onSockets() throws Exception {
    if (count < 1 || count > MAX_PEERS) {
      throw new WrongUsage("--peers must be between 1 and " + MAX_PEERS + ", was " + count);
    }
    HostAndPort dashboard = HostPort.parse("--web", web);
    say("starting " + count + (count == 1 ? " peer" : " peers") + " on this machine");
    return run(dashboard, "peers");
  }

  /** What to tell when the page cannot listen. */
  private static Exception taken(HostAndPort web, Exception e) {
    if (!StartFailure.portTaken(e)) {
      return e;
    }
    String other = new HostAndPort(web.host(), web.port() % 65_535 + 1).toString();
    return new CommandFailed(
        "cannot listen on "
            + web
            + ": the address is in use or not local; try --web "
            + other
            + " (port 0 selects a free port)");
  }

  private void say(String line) {
    PrintWriter out = command.commandLine().getOut();
    out.println(line);
    out.flush();
  }

  private static Future<Void> delete(Vertx vertx, Path folder) {
    return Workers.FILES.run(
        vertx,
        () -> {
          TemporaryFolder.delete(folder);
          return null;
        });
  }
}
