package io.gossip.cli.agent;

import java.util.List;
import java.util.Map;

/**
 * Settings of slf4j-simple for the command line, all to stderr. They are system properties and no
 * file on the class path, so that the library never changes the log of an embedding application.
 */
public final class LogSetup {
  private static final String PREFIX = "org.slf4j.simpleLogger.";

  private static final List<String> PEERS =
      List.of(
          "io.gossip.node.GossipNode",
          "io.gossip.storage.StorageVerticle",
          "io.gossip.integration.cluster.GossipClusterManager");

  private static final Map<String, String> SETTINGS =
      Map.of(
          "logFile", "System.err",
          "showDateTime", "true",
          "dateTimeFormat", "yyyy-MM-dd'T'HH:mm:ss.SSSXXX",
          "showThreadName", "false",
          "showShortLogName", "true",
          // Reports routine elections and membership changes as warnings.
          "log.io.microraft", "error",
          // Warns on hosts with only loopback; Netty uses the MAC address only in channel IDs.
          "log.io.netty.util.internal.MacAddressUtil", "error");

  private LogSetup() {}

  /**
   * To be called before the first logger is made; a property that is set already wins.
   *
   * @param command which is run: an agent's log tells of its group, but not those of the many peers
   *     that a demo or a benchmark starts
   */
  public static void apply(String command) {
    if (!command.equals("agent")) {
      PEERS.forEach(logger -> setDefault("log." + logger, "warn"));
    }
    if (command.equals("demo")) {
      // Every crash that the viewer causes would print a stack trace for each refused connection.
      setDefault("log.io.vertx.core.eventbus", "error");
      setDefault("log.io.netty.bootstrap.ServerBootstrap", "error");
      // A crashed peer ends within this process, and would log its stop after the successor's
      // start.
      setDefault("log.io.gossip.client.SingletonDeployment", "warn");
    }
    SETTINGS.forEach(LogSetup::setDefault);
  }

  private static void setDefault(String name, String value) {
    if (System.getProperty(PREFIX + name) == null) {
      System.setProperty(PREFIX + name, value);
    }
  }
}
