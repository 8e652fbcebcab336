package io.gossip;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Vert.x internals can change in any release, so they are used only where no public API exists. */
class VertxInternalsTest {
  private static final Pattern INTERNAL =
      Pattern.compile(
          "io\\.vertx(?:\\.\\w+)*?\\.(?:internal|impl)(?:\\.[a-z0-9]+)*\\.([A-Z*]\\w*)");

  private static final String CONTEXT_PROMISE =
      "a public Promise cannot be bound to the caller's context";
  private static final String FAILED_START =
      "only the close future reports that a verticle was undeployed while it was starting";
  private static final String POOL_LIFETIME =
      "a WorkerExecutor cannot be made to outlive all deployments";
  private static final String SERVICE_PROVIDER = "the parameter type of VertxServiceProvider.init";
  private static final String VERTX_CLOSING = "Vertx has no public way to tell that it is closing";

  private static final List<Use> ALLOWED =
      List.of(
          new Use(
              "ClusterNode",
              "VertxInternal",
              "only a close hook runs before Vert.x undeploys the consumers that have to drain"),
          new Use("Contexts", "CloseFuture", FAILED_START),
          new Use("Contexts", "ContextInternal", FAILED_START),
          new Use(
              "Contexts",
              "VertxInternal",
              "neither a close hook nor a context outside the current deployment is public"),
          new Use("DeploymentHook", "CloseFuture", FAILED_START),
          new Use("DeploymentHook", "ContextInternal", FAILED_START),
          new Use("GossipClusterManager", "VertxBootstrap", SERVICE_PROVIDER),
          new Use(
              "GossipClusterManager", "VertxInternal", VERTX_CLOSING + ", or to get its manager"),
          new Use("GossipServiceProvider", "VertxBootstrap", SERVICE_PROVIDER),
          new Use(
              "HardClose",
              "NetSocketInternal",
              "NetSocket.close waits for pending writes, which a stalled peer never reads"),
          new Use(
              "InboundStreams",
              "NetSocketInternal",
              "NetServerOptions cannot allow half-closed connections"),
          new Use(
              "Link",
              "BufferInternal",
              "Buffer has no public way to wrap an array, or to expose its own, without a copy"),
          new Use("Link", "NetSocketInternal", "NetSocket cannot reset a single connection"),
          new Use(
              "KeyedTracing",
              "ContextInternal",
              CONTEXT_PROMISE + ", and neither the tracer nor a duplicate context is public"),
          new Use(
              "PortPair",
              "ContextInternal",
              "a port is free after its selector's next round, and Vert.x timers end with the"
                  + " deployment"),
          new Use("PortPair", "VertxInternal", "the acceptor's event loop has no public accessor"),
          new Use("PostgresThread", "ContextInternal", CONTEXT_PROMISE),
          new Use("PrivateVertx", "VertxBootstrap", "VertxBuilder always loads service providers"),
          new Use("PrivateVertx", "VertxThread", "the return type of VertxThreadFactory"),
          new Use("ProcessWatch", "VertxInternal", "the event loops have no public accessor"),
          new Use("RaftAgreement", "VertxInternal", CONTEXT_PROMISE),
          new Use("StorageVerticle", "ContextInternal", FAILED_START),
          new Use("StorageVerticle", "VertxInternal", VERTX_CLOSING),
          new Use(
              "StreamListener",
              "NetSocketInternal",
              "NetServer cannot stop accepting before it closes"),
          new Use("Workers", "CloseFuture", POOL_LIFETIME),
          new Use("Workers", "ContextInternal", POOL_LIFETIME),
          new Use("Workers", "VertxInternal", POOL_LIFETIME));

  private record Use(String user, String type, String reason) {}

  @Test
  void onlyTheListedClassesUseInternals() throws IOException {
    Set<String> found = new TreeSet<>();
    for (Path file : PublicApiTest.javaFiles(Path.of("src/main/java"))) {
      String user = file.getFileName().toString().replace(".java", "");
      INTERNAL
          .matcher(Files.readString(file))
          .results()
          .forEach(use -> found.add(user + " uses " + use.group(1)));
    }
    assertEquals(
        ALLOWED.stream()
            .map(use -> use.user() + " uses " + use.type())
            .collect(toCollection(TreeSet::new)),
        found,
        "use a public Vert.x API, or list the use with the reason why there is none");
  }
}
