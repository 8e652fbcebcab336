package io.gossip.cli.sim;

import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The settings that every simulated peer has. */
final class ProtocolFlags {
  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "Timing profile of all peers: lan, wan or local (default: lan).")
  private String profile;

  @Option(
      names = "--set",
      paramLabel = "SETTING=N",
      description =
          "Override a protocol setting, such as probeIntervalMillis=500. Can be repeated.")
  private Map<String, Long> settings;

  /** Puts what was given over what a scenario says. */
  void putInto(JsonObject scenario) {
    if (profile != null) {
      scenario.put("profile", profile);
    }
    if (settings != null) {
      JsonObject protocol =
          scenario.getValue("protocol") instanceof JsonObject given ? given : new JsonObject();
      new TreeMap<>(settings).forEach(protocol::put);
      scenario.put("protocol", protocol);
    }
  }
}
