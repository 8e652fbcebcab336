package io.gossip.cli.bench;

import io.gossip.bench.GossipPeers;
import io.gossip.bench.PeerKind;
import io.gossip.bench.PeerKinds;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.common.FieldText;
import io.gossip.cli.common.WrongUsage;
import io.gossip.config.SettingLayers;
import io.gossip.config.Variable;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Whose peers are benched, and how they are set up. */
final class BenchKind {
  private static final String OURS = "gossip";

  @Option(
      names = "--peer",
      paramLabel = "LIBRARY",
      defaultValue = OURS,
      description = {
        "Library to measure: gossip, or scalecube with src/bench on the class path"
            + " (default: ${DEFAULT-VALUE})."
      })
  private String library;

  @Option(
      names = "--dialect",
      paramLabel = "DIALECT",
      description =
          "Protocol dialect of vertx-gossip peers: memberlist or serf (default: memberlist).")
  private String dialect;

  @Option(
      names = "--set",
      paramLabel = "gossip.FIELD=VALUE",
      description = {
        "Set an option on all vertx-gossip peers, such as gossip.compression=false. Can"
            + " be repeated."
      })
  private List<String> set = List.of();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "Agent configuration file for all vertx-gossip peers. --dialect and --set override it.")
  private Path config;

  PeerKind kind() {
    if (library.equals(OURS)) {
      return new GossipPeers(options());
    }
    if (dialect != null || config != null || !set.isEmpty()) {
      throw new WrongUsage(
          "--dialect, --set and --config apply only to --peer gossip, not " + library);
    }
    try {
      return PeerKinds.named(library);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(e.getMessage());
    }
  }

  boolean serfDialect() {
    return library.equals(OURS) && options().getDialect().equals("serf");
  }

  /** What makes the same choice on another command line. */
  List<String> arguments() {
    List<String> arguments = new ArrayList<>(List.of("--peer", library));
    if (dialect != null) {
      arguments.addAll(List.of("--dialect", dialect));
    }
    if (config != null) {
      arguments.addAll(List.of("--config", config.toAbsolutePath().toString()));
    }
    set.forEach(setting -> arguments.addAll(List.of("--set", setting)));
    return arguments;
  }

  private GossipOptions options() {
    try {
      return layeredOptions();
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(e.getMessage());
    }
  }

  private GossipOptions layeredOptions() {
    SettingLayers layers = new SettingLayers();
    if (config != null) {
      layers.agentFile(config, System.getenv());
    }
    JsonObject gossip =
        layers.get(Variable.GOSSIP, JsonObject.class, JsonObject::copy).orElseGet(JsonObject::new);
    set.forEach(setting -> FieldText.put(setting, gossip));
    checked(gossip);
    boolean chosen =
        gossip.containsKey("dialect")
            || layers.get(Variable.DIALECT, String.class, text -> text).isPresent();
    layers
        .flag(Variable.GOSSIP, gossip)
        .flag(Variable.DIALECT, dialect == null && !chosen ? "memberlist" : dialect)
        .flag(Variable.DB, "none");
    return AgentSettings.of(layers).gossip();
  }

  private static void checked(JsonObject gossip) {
    try {
      new GossipOptions(gossip);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("--set or --config: " + e.getMessage());
    }
  }
}
