package io.gossip.cli.doctor;

import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.GroupFlags;
import io.gossip.cli.common.SmallVertx;
import io.gossip.cli.common.WrongUsage;
import io.gossip.member.HostAndPort;
import io.gossip.monitoring.health.Health;
import io.gossip.remote.RemoteOptions;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code gossip doctor}: tries every way to a peer and says what is wrong. */
@Command(
    name = "doctor",
    description = {
      "Test connectivity to and from a running member without joining its cluster, and suggest a"
          + " fix for each problem.",
      "With --web, also includes the health report of that agent, and checks the event bus probes,"
          + " certificate and port of each clustered Vert.x node.",
      "Exits with 1 if a check fails. Warnings do not affect the exit code."
    },
    mixinStandardHelpOptions = true)
public final class DoctorCommand implements Callable<Integer> {
  private static final int DEFAULT_PORT = 7946;
  private static final long MAX_TIMEOUT_MILLIS = 60_000;

  @Mixin private Answer answer;

  @Option(
      names = "--peer",
      paramLabel = "HOST[:PORT]",
      required = true,
      description = "Gossip address of the member to test (default port: " + DEFAULT_PORT + ").")
  private String peer;

  @Option(names = "--name", description = "Check whether this member name is available.")
  private String name;

  @Option(
      names = "--bind",
      paramLabel = "PORT",
      defaultValue = "0",
      description = "Local port for the inbound UDP and TCP tests (default: any free port).")
  private int port;

  @Option(
      names = "--advertise",
      paramLabel = "IP",
      description =
          "Address at which the member should reach this host (default: the local address of the route).")
  private String advertise;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "2s",
      converter = DurationText.class,
      description = "Timeout for each response (default: ${DEFAULT-VALUE}).")
  private Duration timeout;

  @Mixin private GroupFlags group;
  @Mixin private AgentApi agent;
  @Spec private CommandSpec command;

  @Override
  public Integer call() throws Exception {
    HostAndPort asked = asked();
    check();
    // GOSSIP_WEB alone does not count: it may name a different agent than --peer.
    boolean web = command.commandLine().getParseResult().hasMatchedOption("--web");
    Findings findings = examine(asked, web);
    answer.print(findings.json(asked.toString()), findings.words());
    List<String> failures = findings.failures();
    if (!failures.isEmpty()) {
      throw new CommandFailed("checks failed for " + asked + ": " + String.join(", ", failures));
    }
    return 0;
  }

  private void checkAgent(Vertx vertx, Findings findings) throws InterruptedException {
    EventBusCheck eventBus = new EventBusCheck(findings);
    HealthCheck check = new HealthCheck(findings);
    Health health;
    try {
      health = Health.ofJson(agent.get("health", Map.of()));
    } catch (CommandFailed e) {
      connect(vertx, eventBus, false);
      check.unavailable(String.valueOf(e.getMessage()));
      return;
    }
    eventBus.report(health.findings().stream().filter(EventBusCheck::covers).toList());
    connect(vertx, eventBus, health.findings().stream().noneMatch(EventBusCheck::covers));
    check.report(health);
  }

  private void connect(Vertx vertx, EventBusCheck check, boolean healthy)
      throws InterruptedException {
    try {
      check.connect(vertx, agent.get("cluster", Map.of()), timeout, healthy);
    } catch (CommandFailed e) {
      check.unavailable(String.valueOf(e.getMessage()));
    }
  }

  private Findings examine(HostAndPort asked, boolean web) throws Exception {
    RemoteOptions options = group.applyTo(RemoteOptions.plain(timeout.toMillis()));
    Vertx vertx = SmallVertx.create(1);
    try {
      Findings findings =
          new Doctor(vertx, options, group, new OwnPlace(advertise, port, name))
              .examine(asked, !web);
      if (web) {
        checkAgent(vertx, findings);
      }
      return findings;
    } finally {
      vertx.close().await(1, TimeUnit.MINUTES);
    }
  }

  private HostAndPort asked() {
    try {
      return HostAndPort.parse(peer, DEFAULT_PORT);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("--peer must be HOST or HOST:PORT: " + e.getMessage());
    }
  }

  private void check() {
    if (timeout.toMillis() < 1 || timeout.toMillis() > MAX_TIMEOUT_MILLIS) {
      throw new WrongUsage(
          "--timeout must be between 1ms and 1m, was " + timeout.toMillis() + "ms");
    }
    if (port < 0 || port > 65_535) {
      throw new WrongUsage("--bind must be a port between 0 and 65535, was " + port);
    }
    if (advertise != null && !address(advertise)) {
      throw new WrongUsage("--advertise must be an IP address, was " + advertise);
    }
  }

  private static boolean address(String text) {
    try {
      return HostAndPort.parse(HostAndPort.inUrl(text), 0).literal();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * What is known of this side.
   *
   * @param advertise where the peer shall reach this host; {@code null} to find out
   * @param port 0 for any
   * @param name of the peer that shall join; {@code null} for none
   */
  public record OwnPlace(String advertise, int port, String name) {}
}
