package io.gossip;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the rooms of the architecture: imports point down only, and the core stays pure. */
@Slow
class LayersTest {
  private static final Path ROOT = Path.of("src/main/java/io/gossip");

  /** The one integration that runs a peer itself. */
  private static final String CLUSTER = "integration.cluster";

  private static final String RAFT = "raft";

  /** Every package that may use Vert.x may import it. */
  private static final String ISOLATION = "isolation";

  private static final Map<String, Set<String>> MAY_IMPORT =
      Map.ofEntries(
          entry("member", Set.of()),
          entry("message", Set.of("member")),
          entry("protocol", Set.of("member", "message")),
          entry("wire", Set.of("member", "message")),
          entry("serf", Set.of("member", "message", "protocol")),
          entry("state", Set.of("member", "message")),
          entry("peer", Set.of("protocol", "serf", "state", "message", "member")),
          entry("calls", Set.of("member")),
          entry("keyed", Set.of("calls", "member")),
          entry("singleton", Set.of("keyed", "calls", "member")),
          entry(RAFT, Set.of("member")),
          entry(ISOLATION, Set.of("member")),
          entry("bus", Set.of("singleton", "keyed", "calls", "member")),
          entry(
              "node",
              Set.of(
                  "peer",
                  "protocol",
                  "serf",
                  "state",
                  "wire",
                  "message",
                  "member",
                  "calls",
                  "bus")),
          entry("remote", Set.of("wire", "message", "member")),
          entry("storage", Set.of("bus", "member")),
          entry("client", Set.of("singleton", "keyed", "calls", "bus", "member")),
          entry("testing", Set.of("client", "singleton", "keyed", "bus", "member")),
          entry("sim", Set.of("peer", "protocol", "serf", "state", "message", "member", "wire")),
          entry("health", Set.of("bus", "member")),
          entry("web", Set.of("client", "health", "singleton", "bus", "member")),
          entry("config", Set.of("node", "storage", "bus", "member")),
          entry("integration", Set.of("client", "bus", "member")),
          entry(
              CLUSTER,
              Set.of(
                  "config",
                  "node",
                  "storage",
                  "web",
                  RAFT,
                  "singleton",
                  "keyed",
                  "calls",
                  "bus",
                  "member")),
          entry("bench", Set.of(CLUSTER, "node", "client", "bus", "member")),
          // The snapshot commands read the cluster manager's files.
          entry(
              "cli",
              Set.of(
                  CLUSTER, "config", "node", "storage", "web", "health", "client", "remote", "sim",
                  "bench", "bus", "member")));

  /**
   * The inner structure of a package. Its top layer uses the subpackages, and they use the rest of
   * the package.
   *
   * @param top selects the classes of the top layer by their simple names
   * @param order the unexported subpackages, each of which may import only those after it. The rest
   *     of the package comes last, unless {@link #REST} marks its place.
   */
  private record Subpackages(Predicate<String> top, List<String> order) {}

  private static final String REST = "";

  private static final Map<String, Subpackages> SUBPACKAGES =
      Map.ofEntries(
          // The SWIM implementation
          entry(
              "protocol",
              new Subpackages(
                  only("Swim", "LayerDoor"),
                  List.of(
                      "dispatch",
                      "detection",
                      "sync",
                      "broadcast",
                      "membership",
                      "context",
                      "queue",
                      "table"))),
          // The operation table
          entry("bus", new Subpackages(allExcept(), List.of("internal"))),
          // Bookkeeping, sockets, statistics and the process
          entry(
              "node",
              new Subpackages(allExcept(), List.of("tracking", "transport", "stats", "process"))),
          // The stores
          entry("storage", new Subpackages(allExcept(), List.of("sqlite", "file", "store"))),
          // The backends and the event bus
          entry(
              CLUSTER,
              new Subpackages(
                  allExcept("Agreement", "FencedLock", "GossipClusterOptions"),
                  List.of("replicated", "postgres", "eventbus", "encoding", "calls"))),
          // Consensus
          entry(
              RAFT,
              new Subpackages(
                  allExcept(),
                  List.of(
                      "rules", "client", "leader", "engine", "store", "message", "data", "model"))),
          // The HTTP server
          entry(
              "web",
              new Subpackages(
                  allExcept("WebOptions", "PasswordHash", "PemIdentity"),
                  List.of("auth", "tls", REST, "metrics", "api", "http"))));

  /** Released exports must stay. A new implementation package belongs in SUBPACKAGES instead. */
  private static final Set<String> EXPORTED =
      Set.of(
          "bus",
          "cli",
          "client",
          "integration",
          "integration.cluster",
          "integration.config",
          "integration.discovery",
          "integration.health",
          "integration.metrics",
          "integration.resolver",
          "member",
          "message",
          "message.serf",
          "node",
          "peer",
          "protocol",
          "remote",
          "serf",
          "sim",
          "sim.experiment",
          "state",
          "storage",
          "testing",
          "web",
          "wire");

  /** Internal packages that are not layers of another package. */
  private static final Set<String> UNEXPORTED =
      Set.of(
          RAFT,
          ISOLATION,
          "calls",
          "config",
          "keyed",
          "singleton",
          "bench",
          "cli.agent",
          "cli.bench",
          "cli.common",
          "cli.debug",
          "cli.demo",
          "cli.doctor",
          "cli.sim",
          "cli.top",
          "health");

  private static final String TOP_LAYER = " (top layer)";

  private static final Pattern COMMENT_OR_LITERAL =
      Pattern.compile(
          "(?s)/\\*.*?\\*/|//[^\\n]*|\"\"\".*?\"\"\"|'\\\\?.'|\"(?:[^\"\\\\]++|\\\\.)*+\"");

  private static final Set<String> PURE =
      Set.of("member", "message", "protocol", "serf", "state", "peer", "keyed", "singleton");

  private static final Set<String> VERTX =
      Set.of(
          ISOLATION,
          "bus",
          "config",
          "health",
          "node",
          "remote",
          "storage",
          "client",
          "testing",
          "web",
          "integration",
          CLUSTER,
          "bench",
          "cli");

  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (?:static )?([\\w.]+)(?:\\.\\*)?;");

  @Test
  void importsPointDown() throws IOException {
    for (Path file : javaFiles()) {
      String room = roomOf(file);
      assertTrue(MAY_IMPORT.containsKey(room), file + " is in no known room");
      for (String imported : imports(file)) {
        if (imported.startsWith("io.gossip.")) {
          String other = room(imported.substring("io.gossip.".length()));
          assertTrue(
              other.equals(room)
                  || (other.equals(ISOLATION) && VERTX.contains(room))
                  || MAY_IMPORT.get(room).contains(other),
              file + " must not know " + other);
        }
      }
    }
  }

  @Test
  void integrationsDoNotKnowEachOther() throws IOException {
    for (Path file : javaFiles()) {
      String own = roomOf(file).equals(CLUSTER) ? CLUSTER : packageOf(typeOf(file));
      for (String imported : imports(file)) {
        if (own.startsWith("integration") && imported.startsWith("io.gossip.integration.")) {
          assertTrue(imported.startsWith("io.gossip." + own + "."), file + " imports " + imported);
        }
      }
    }
  }

  /** The decisions about groups stay a function of values. */
  @Test
  void raftRulesImportOnlyValues() throws IOException {
    assertImportsOnly(
        RAFT + ".rules",
        RAFT + ".rules",
        RAFT + ".message",
        RAFT + ".data",
        RAFT + ".model",
        "member");
  }

  private static void assertImportsOnly(String name, String... allowed) throws IOException {
    for (Path file : javaFiles()) {
      if (typeOf(file).startsWith(name + ".")) {
        for (String used : typesUsedBy(file)) {
          assertTrue(
              Stream.of(allowed).anyMatch(each -> used.startsWith(each + ".")),
              file + " must not use " + used);
        }
      }
    }
  }

  @Test
  void onlyTheRimKnowsVertx() throws IOException {
    for (Path file : javaFiles()) {
      for (String imported : imports(file)) {
        boolean vertx = imported.startsWith("io.vertx.") || imported.startsWith("io.netty.");
        assertFalse(vertx && !VERTX.contains(roomOf(file)), file + " must not import " + imported);
      }
    }
  }

  /** A simulator runs it with time and chance of its own. */
  @Test
  void whatClustersAgreeByKnowsNoVertxOrClock() throws IOException {
    Pattern forbidden =
        Pattern.compile(
            "io\\.vertx|System\\.(currentTimeMillis|nanoTime)|Thread|synchronized|new Random"
                + "|Instant\\.now");
    for (Path file : javaFiles()) {
      if (roomOf(file).equals(RAFT)) {
        assertFalse(forbidden.matcher(Files.readString(file)).find(), file + " must stay pure");
      }
    }
  }

  @Test
  void theCoreKnowsNoClockThreadOrSocket() throws IOException {
    Pattern forbidden =
        Pattern.compile(
            "System\\.(currentTimeMillis|nanoTime)|Thread|synchronized|java\\.util\\.concurrent"
                + "|java\\.util\\.Random|new Random|Instant\\.now|DatagramSocket|ServerSocket"
                + "|org\\.slf4j|System\\.out|System\\.err");
    for (Path file : javaFiles()) {
      if (PURE.contains(roomOf(file))) {
        String code = Files.readString(file).replaceAll("(?s)/\\*.*?\\*/", "");
        assertFalse(forbidden.matcher(code).find(), file + " must stay pure");
      }
    }
  }

  @Test
  void theCoreCompilesWithTheBaseModuleAlone(@TempDir Path out) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("--limit-modules", "java.base", "-proc:none", "-d"));
    arguments.add(out.toString());
    for (Path file : javaFiles()) {
      if (PURE.contains(roomOf(file)) || roomOf(file).equals("calls")) {
        arguments.add(file.toString());
      }
    }
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new));
    assertTrue(result == 0, "the core must compile with java.base alone");
  }

  @Test
  void subpackagesImportOnlyTheLayersBelowThem() throws IOException {
    for (Path file : javaFiles()) {
      String parent = roomOf(file);
      if (SUBPACKAGES.containsKey(parent)) {
        List<String> layers = new ArrayList<>(List.of(parent + TOP_LAYER));
        SUBPACKAGES
            .get(parent)
            .order()
            .forEach(name -> layers.add(name.equals(REST) ? parent : parent + "." + name));
        layers.add(parent);
        int own = layers.indexOf(layerOf(typeOf(file)));
        assertTrue(own >= 0, file + " is in none of " + layers);
        for (String used : typesUsedBy(file)) {
          assertFalse(
              layers.subList(0, own).contains(layerOf(used)),
              file + " must not use " + used + "; the order is " + layers);
        }
      }
    }
  }

  @Test
  void theModuleExportsExactlyTheListedPackages() throws IOException {
    Set<String> expected = new TreeSet<>();
    EXPORTED.forEach(name -> expected.add("io.gossip." + name));
    assertEquals(expected, ModuleTest.exportedPackages());
  }

  @Test
  void everyPackageIsEitherExportedOrAListedSubpackage() throws IOException {
    Set<String> listed = new TreeSet<>(EXPORTED);
    UNEXPORTED.forEach(name -> assertTrue(listed.add(name), name + " must not be exported"));
    SUBPACKAGES.forEach(
        (parent, subpackages) -> {
          for (String name : subpackages.order()) {
            assertTrue(
                name.equals(REST) || listed.add(parent + "." + name),
                name + " must not be exported");
          }
        });
    assertEquals(listed, packages());
  }

  /** The top layer of a package counts as a package of its own. */
  @Test
  void packagesFormNoCycle() throws IOException {
    Map<String, Set<String>> known = new TreeMap<>();
    for (Path file : javaFiles()) {
      String own = layerOf(typeOf(file));
      for (String used : typesUsedBy(file)) {
        if (!layerOf(used).equals(own)) {
          known.computeIfAbsent(own, any -> new TreeSet<>()).add(layerOf(used));
        }
      }
    }
    for (String start : known.keySet()) {
      assertFalse(reachable(start, known).contains(start), start + " is in a cycle of " + known);
    }
  }

  private static Predicate<String> only(String... classes) {
    return Set.of(classes)::contains;
  }

  private static Predicate<String> allExcept(String... classes) {
    return only(classes).negate();
  }

  /** The package of a type, with a suffix if the type is in that package's top layer. */
  private static String layerOf(String type) {
    String name = packageOf(type);
    Subpackages subpackages = SUBPACKAGES.get(name);
    boolean top =
        subpackages != null
            && subpackages.top().test(type.substring(name.length() + 1).split("\\.", -1)[0]);
    return top ? name + TOP_LAYER : name;
  }

  /** The project's types that a file imports and, in a layered package, the neighbors it names. */
  private static Set<String> typesUsedBy(Path file) throws IOException {
    Set<String> types = new TreeSet<>();
    Set<String> shadowed = new TreeSet<>();
    for (String imported : imports(file)) {
      shadowed.add(imported.substring(imported.lastIndexOf('.') + 1));
      if (imported.startsWith("io.gossip.")) {
        types.add(imported.substring("io.gossip.".length()));
      }
    }
    String own = packageOf(typeOf(file));
    if (SUBPACKAGES.containsKey(own)) {
      String code = COMMENT_OR_LITERAL.matcher(Files.readString(file)).replaceAll(" ");
      Pattern.compile("(?<![\\w.])[A-Z]\\w*")
          .matcher(code)
          .results()
          .map(MatchResult::group)
          .distinct()
          .filter(
              name -> !shadowed.contains(name) && Files.exists(file.resolveSibling(name + ".java")))
          .forEach(name -> types.add(own + "." + name));
    }
    return types;
  }

  /** The name below io.gossip, such as web.WebVerticle. */
  private static String typeOf(Path file) {
    return ROOT.relativize(file).toString().replace(".java", "").replace('/', '.');
  }

  private static Set<String> reachable(String start, Map<String, Set<String>> known) {
    Set<String> seen = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(known.getOrDefault(start, Set.of()));
    while (!open.isEmpty()) {
      String next = open.pop();
      if (seen.add(next)) {
        open.addAll(known.getOrDefault(next, Set.of()));
      }
    }
    return seen;
  }

  /** The lower-case parts in front: what follows are types. */
  private static String packageOf(String name) {
    StringBuilder packages = new StringBuilder();
    for (String part : name.split("\\.")) {
      if (Character.isUpperCase(part.charAt(0)) || part.equals("package-info")) {
        break;
      }
      packages.append(packages.isEmpty() ? "" : ".").append(part);
    }
    return packages.toString();
  }

  @Test
  void everyPackageHasAPackageInfo() throws IOException {
    for (String name : packages()) {
      assertTrue(
          Files.exists(ROOT.resolve(name.replace('.', '/')).resolve("package-info.java")), name);
    }
  }

  private static Set<String> packages() throws IOException {
    Set<String> packages = new TreeSet<>();
    for (Path file : javaFiles()) {
      packages.add(ROOT.relativize(file.getParent()).toString().replace('/', '.'));
    }
    return packages;
  }

  private static List<Path> javaFiles() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
  }

  private static String roomOf(Path file) {
    return room(ROOT.relativize(file).toString().replace('/', '.'));
  }

  private static String room(String name) {
    return name.startsWith(CLUSTER + ".") ? CLUSTER : name.substring(0, name.indexOf('.'));
  }

  private static List<String> imports(Path file) throws IOException {
    return IMPORT.matcher(Files.readString(file)).results().map(match -> match.group(1)).toList();
  }
}
