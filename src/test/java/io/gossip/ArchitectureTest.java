package io.gossip;

import static io.gossip.LayerRules.CORE;
import static io.gossip.LayerRules.RAFT;
import static io.gossip.MainClasses.nameOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The fixed parts of the design, and the library's isolation from the application. Importing the
 * classes takes seconds, so the other rules about them are nested here and run in the same JVM.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {
  /** Internals can change in any Vert.x release, so each use needs a reason. */
  private static final Set<String> VERTX_INTERNALS =
      Set.of(
          // Only the close future reports that a verticle was undeployed while it was starting.
          "Contexts uses CloseFuture",
          "Contexts uses ContextInternal",
          // Context does not tell whether its verticle is a child.
          "Contexts uses DeploymentContext",
          // Vertx lists the IDs of its deployments, but does not report when they end.
          "Contexts uses Deployment",
          "Contexts uses DeploymentManager",
          // Neither a close hook nor a context outside the current deployment is public.
          "Contexts uses VertxInternal",
          // The parameter type of VertxServiceProvider.init.
          "GossipClusterManager uses VertxBootstrap",
          "GossipServiceProvider uses VertxBootstrap",
          "MissingFileHint uses VertxBootstrap",
          // Vertx has no public way to get its manager.
          "GossipClusterManager uses VertxInternal",
          // NetSocket.close waits for pending writes, which a stalled peer never reads.
          "HardClose uses NetSocketInternal",
          // A request does not expose its server's context, and a login may change threads.
          "HostedStreams uses HttpServerRequestInternal",
          // NetServerOptions cannot allow half-closed connections.
          "InboundStreams uses NetSocketInternal",
          // A public Promise cannot be bound to the caller's context, and neither the tracer nor a
          // duplicate context is public.
          "KeyedTracing uses ContextInternal",
          // Buffer has no public way to wrap an array, or to expose its own, without a copy.
          "Link uses BufferInternal",
          // NetSocket cannot reset a single connection.
          "Link uses NetSocketInternal",
          // A port is free after its selector's next round, and Vert.x timers end with the
          // deployment.
          "PortPair uses ContextInternal",
          // The acceptor's event loop has no public accessor.
          "PortPair uses VertxInternal",
          // A public Promise cannot be bound to the caller's context.
          "PostgresThread uses ContextInternal",
          "PeerData uses VertxInternal",
          // VertxBuilder always loads service providers.
          "PrivateVertx uses VertxBootstrap",
          // The return type of VertxThreadFactory.
          "PrivateVertx uses VertxThread",
          // The event loops have no public accessor.
          "ProcessWatch uses VertxInternal",
          // NetServer cannot stop accepting before it closes.
          "StreamListener uses NetSocketInternal",
          // A WorkerExecutor cannot be made to outlive all deployments.
          "Workers uses CloseFuture",
          "Workers uses ContextBuilder",
          "Workers uses ContextInternal",
          "Workers uses VertxInternal",
          "Workers uses WorkerPool");

  private final JavaClasses main = new ClassFileImporter().importUrl(MainClasses.LOCATION);
  private final Map<String, Set<String>> users = new HashMap<>();

  ArchitectureTest() {
    for (JavaClass type : main) {
      String user = nameOf(type.getName());
      Consumer<String> add = used -> users.computeIfAbsent(used, any -> new TreeSet<>()).add(user);
      type.getDirectDependenciesFromSelf()
          .forEach(use -> add.accept(use.getTargetClass().getName()));
      type.getAccessesFromSelf().forEach(access -> add.accept(access.getTarget().getFullName()));
    }
  }

  @Nested
  class Layers extends LayerRules {
    Layers() {
      super(main);
    }
  }

  @Nested
  class PublicApi extends PublicApiRules {
    PublicApi() {
      super(main);
    }
  }

  @Test
  void gossipVerticleCreatesThePeersOnlyUdpSocket() {
    assertThat(usersIn("node", "\\.createDatagramSocket\\(")).containsExactly("GossipVerticle");
    assertThat(usersIn("node", "DatagramChannel|datagram\\.impl|setAccessible")).isEmpty();
    // Looks up the default route, and sends nothing.
    assertThat(usersIn("node", "java\\.net\\.Datagram")).containsExactly("HostAddresses");
  }

  /** ProtocolPeriodTest shows that no one-shot timer takes its place. */
  @Test
  void gossipVerticlesPeriodicTimerDrivesTheProtocolPeriod() {
    var implementations = main.get("io.gossip.node.transport.NodeResources").getAllSubclasses();
    assertThat(implementations)
        .map(type -> fileOf(type.getName()))
        .containsExactly("GossipVerticle");
    assertThat(implementations.iterator().next().getMethodCallsFromSelf())
        .filteredOn(call -> call.getOrigin().getName().equals("startTimer"))
        .anyMatch(call -> call.getTarget().getFullName().contains("Vertx.setPeriodic("));
    assertThat(usersIn("node", "\\.startTimer\\(")).containsExactly("ProtocolPeriod");
  }

  @Test
  void storageVerticleWritesThroughVertxJdbcClient() {
    assertThat(usersIn("storage", "JDBCPool\\.pool\\(")).containsExactly("SqliteWriter");
    assertThat(usersIn("storage", "sqlclient\\.SqlConnection")).contains("SqliteStore");
    // Plain JDBC only checks the file and reads from it.
    assertThat(usersIn("storage", "createStatement\\(|prepareStatement\\("))
        .containsExactly("IntegrityCheck", "SqliteFile", "SqliteReader");
    assertThat(usersIn("storage", "executeUpdate\\(|addBatch\\(")).isEmpty();
  }

  /** A simulator must be able to supply time, randomness and I/O. */
  @Test
  void theCoreAndRaftAreDeterministic() {
    assertThat(
            usersIn(
                CORE + "|" + RAFT, "System\\.(currentTimeMillis|nanoTime)|Instant\\.now|Thread"))
        .isEmpty();
    assertThat(usersIn(CORE + "|" + RAFT, "\\.Random\\w*\\.<init>")).isEmpty();
    assertThat(usersIn(CORE, "java\\.util\\.(concurrent|Random)|DatagramSocket|ServerSocket"))
        .isEmpty();
    assertThat(usersIn(CORE, "org\\.slf4j|System\\.(out|err)")).isEmpty();
  }

  @Test
  void servicesReachTheirMemberWithoutTheEventBus() {
    String adapters =
        "(services|assembly)\\..*|client\\.(Singleton|KeyedRuntime|Leadership).*|app\\.JobOffer|.*ServicePeer";
    assertThat(usersOf("\\.(GossipClient|LocalBus)$"))
        .contains("client.BusGossipClient")
        .noneMatch(user -> user.matches(adapters));
  }

  @Test
  void onlyTheApplicationsOwnObjectsReachItsMapper() {
    assertThat(
            usersOf(
                "Json(Object|Array)\\.(encode|toBuffer|toString|mapTo|mapFrom|writeToBuffer|readFromBuffer)",
                "Json(Object|Array)\\.<init>\\([\\w.]+(String|Buffer)\\)",
                "vertx.*\\.(toJson(Object|Array|Value)|asJson\\w+|asPojo)\\(",
                "Buffer\\.fromJson|RoutingContext\\.json|Route\\.respond|parsetools\\.JsonParser",
                "^io\\.vertx\\..*jackson|jackson\\.databind"))
        .as("use JsonFormat or UserJson")
        .isEmpty();
    assertThat(usersOf("json\\.Json\\.")).containsExactly("isolation.UserJson");
    assertThat(usersOf("core\\.JsonFactory")).containsExactly("isolation.JsonFormat");
  }

  @Test
  void blockingWorkRunsOnTheLibrarysOwnThreads() {
    assertThat(
            usersOf(
                "(Vertx|Context)(Internal)?\\.executeBlocking",
                "Vertx\\.fileSystem|Route\\.blockingHandler|StaticHandler|\\.sendFile"))
        .as("use Workers")
        .isEmpty();
    assertThat(usersOf("WorkerExecutor\\.executeBlocking"))
        .containsExactly("cli.agent.QueryScripts", "isolation.Workers", "web.auth.Users");
  }

  @Test
  void theLibraryCreatesOnlyPrivateVertxInstances() {
    assertThat(usersOf("\\.Vertx\\.(vertx|clusteredVertx|builder)\\(|VertxBootstrap\\.create"))
        .filteredOn(user -> !user.startsWith("cli."))
        .containsExactly("isolation.PrivateVertx");
  }

  @Test
  void onlyCommandsChangeGlobalSettings() {
    assertThat(
            usersOf(
                "System\\.(set|clearProperty)|Runtime\\.addShutdownHook|Lookup\\.defineClass",
                "^java.*\\.setDefault|Security\\.(set|add|insert)",
                "EventBus\\.(register|codecSelector|\\w+Checker)|Vertx\\.exceptionHandler\\(io"))
        .filteredOn(user -> !user.startsWith("cli."))
        // Both restore the previous value within the same call.
        .containsExactly("isolation.TransparentInterceptor", "storage.sqlite.SqliteLibrary");
  }

  @Test
  void onlyTheListedClassesUseVertxInternals() {
    Set<String> found = new TreeSet<>();
    for (String used : users.keySet()) {
      if (used.matches("io\\.vertx[\\w.]*\\.(internal|impl)[a-z0-9.]*\\.[A-Z][\\w$]*")) {
        users.get(used).forEach(user -> found.add(fileOf(user) + " uses " + fileOf(used)));
      }
    }
    assertThat(found)
        .as("use a public Vert.x API, or list the use with the reason why there is none")
        .hasSameElementsAs(VERTX_INTERNALS);
  }

  private Stream<String> usersIn(String layers, String expression) {
    return usersOf(expression)
        .filter(user -> user.matches("(" + layers + ")\\..*"))
        .map(ArchitectureTest::fileOf)
        .sorted();
  }

  /** The classes that use a type, method, constructor or field whose full name matches. */
  private Stream<String> usersOf(String... expressions) {
    return users.keySet().stream()
        .filter(Pattern.compile(String.join("|", expressions)).asPredicate())
        .flatMap(used -> users.get(used).stream())
        .distinct()
        .sorted();
  }

  private static String fileOf(String className) {
    return className.replaceAll(".*\\.|\\$.*", "");
  }
}
