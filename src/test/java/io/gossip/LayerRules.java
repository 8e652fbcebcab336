package io.gossip;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.gossip.MainClasses.nameOf;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Defines which packages may use which. Names omit "io.gossip.". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class LayerRules {
  /** Each layer includes its subpackages. "vertx" stands for Vert.x, Netty and isolation. */
  private static final Map<String, List<String>> MAY_USE =
      table(
          """
          member:
          message: member
          protocol: message member
          wire: message member
          serf: protocol message member
          crdt: member
          state: crdt message member
          peer: serf state crdt protocol message member
          calls: member
          keyed: calls member
          singleton: keyed calls member
          raft: member
          sim: peer serf state protocol wire message member
          isolation: vertx member
          bus: vertx singleton keyed calls member
          node: vertx remote bus calls peer serf state crdt protocol wire message member
          remote: vertx wire message member
          storage: vertx bus member
          client: vertx bus crdt singleton keyed calls member
          testing: vertx client bus crdt singleton keyed member
          health: vertx bus member
          web: vertx client health bus singleton member
          config: vertx node storage web bus member
          composition: vertx node storage web bus
          integration: vertx client bus member
          integration.cluster: vertx composition config node storage web bus raft singleton keyed calls member
          app: vertx integration.cluster composition config node storage web client bus member
          cli: vertx integration.cluster composition config node storage web health client remote sim bus member
          """);

  /** Each part of a layer may use only those after it. See partOf for TOP and BASE. */
  private static final Map<String, List<String>> PARTS =
      table(
          """
          protocol: TOP dispatch detection sync broadcast membership context queue table BASE
          bus: TOP internal
          node: TOP tracking transport stats process
          storage: TOP sqlite file store
          integration.cluster: TOP config data replicated postgres eventbus encoding calls BASE
          raft: TOP rules client leader engine store message data model
          web: TOP auth tls BASE metrics api http
          """);

  private static final Pattern BASE =
      Pattern.compile(
          "protocol\\.(?!Swim$|LayerDoor$)\\w+"
              + "|integration\\.cluster\\.(Agreement|FencedLock|(GossipCluster|ClusteredBus)Options(Converter)?)"
              + "|web\\.(WebOptions(Converter)?|PasswordHash)");

  static final String CORE = "member|message|protocol|serf|crdt|state|peer|keyed|singleton";

  private record Use(String user, String used) {}

  private final JavaClasses main;

  LayerRules(JavaClasses main) {
    this.main = main;
  }

  /** ArchUnit does not see where an inlined constant comes from, but jdeps does. */
  @Test
  void dependenciesPointDown() throws Exception {
    String classes = Path.of(MainClasses.LOCATION.toURI()).toString();
    List<Use> ofJdeps =
        Pattern.compile("(io\\.gossip\\S+) +-> (io\\.\\S+)")
            .matcher(run("jdeps", "-v", "-filter:none", classes))
            .results()
            .map(use -> new Use(use.group(1), use.group(2)))
            .toList();
    assertThat(ofJdeps).isNotEmpty();
    Stream<Use> ofArchUnit =
        main.stream()
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .map(use -> new Use(use.getOriginClass().getName(), use.getTargetClass().getName()));
    assertThat(Stream.concat(ofJdeps.stream(), ofArchUnit).distinct())
        .filteredOn(use -> use.used.startsWith("io.") && !mayUse(use.user, use.used))
        .as("dependencies that the tables in LayerRules do not allow")
        .isEmpty();
  }

  /** The order of PARTS already rules out cycles within those layers. */
  @Test
  @Slow
  void packagesFormNoCycle() {
    slices().matching("io.gossip.(*)..").should().beFreeOfCycles().check(main);
    var unordered =
        main.that(describe("have no parts", type -> !PARTS.containsKey(layerOf(type.getName()))));
    slices().matching("io.gossip.(**)").should().beFreeOfCycles().check(unordered);
  }

  /** Reads the sources, because ArchUnit does not see synchronized blocks. */
  @Test
  void theCoreAndRaftTakeNoLocks() {
    var locks = Pattern.compile("(?m)^[^*\\n]*synchronized").asPredicate();
    assertThat(sourcesOf(CORE + "|raft").filter(file -> locks.test(contentOf(file)))).isEmpty();
  }

  @Test
  @Slow
  void theCoreCompilesWithTheBaseModuleAlone(@TempDir File out) {
    var options = Stream.of("--limit-modules", "java.base", "-proc:none", "-d", out.getPath());
    var files = sourcesOf(CORE + "|calls").map(File::getPath);
    run("javac", Stream.concat(options, files).toArray(String[]::new));
  }

  private static boolean mayUse(String userClass, String usedClass) {
    String user = nameOf(userClass);
    String used = nameOf(usedClass);
    String layer = layerOf(user);
    assertThat(MAY_USE).as("add the layer of %s to MAY_USE", user).containsKey(layer);
    List<String> parts = PARTS.getOrDefault(layer, List.of(partOf(user)));
    assertThat(parts).as("add the package of %s to PARTS", user).contains(partOf(user));
    if (used.matches("(io\\.vertx|io\\.netty|isolation)\\..*")) {
      return MAY_USE.get(layer).contains("vertx");
    } else if (!usedClass.startsWith("io.gossip.")) {
      return true;
    } else if (user.startsWith("raft.rules.")) { // Its decisions are a function of values.
      return used.matches("(raft\\.(rules|message|data|model)|member)\\..*");
    } else if (!layerOf(used).equals(layer)) {
      return MAY_USE.get(layer).contains(layerOf(used))
          || isReturnedByApi(user, used)
          || isImplementedByFake(user, used);
    } else if (layer.equals("integration")) {
      return partOf(user).equals(partOf(used));
    }
    return !PARTS.containsKey(layer) || parts.indexOf(partOf(user)) <= parts.indexOf(partOf(used));
  }

  /** The fake is a backend of shared data, and needs only the types that all backends share. */
  private static boolean isImplementedByFake(String user, String used) {
    return user.matches("testing\\.Fake(Data|Locks|Map)\\b.*")
        && used.matches("integration\\.cluster\\.(FencedLock|encoding\\..*)");
  }

  /** Commands receive these types of the core from public methods of node and sim. */
  private static boolean isReturnedByApi(String user, String used) {
    return (user.matches("cli\\.(agent|sim)\\..*") && used.equals("protocol.ProtocolConfig"))
        || (user.equals("cli.sim.SimulatedGroup")
            && used.matches(
                "peer\\.(Peer|StateCommands|WatchInputs)|protocol\\.Ties|message\\.Announcement"));
  }

  private static String layerOf(String name) {
    return nameOf(name).replaceFirst("^(integration\\.cluster|\\w+)\\..*", "$1");
  }

  /** The subpackage of a class. A class in the layer's own package is TOP unless it is in BASE. */
  private static String partOf(String name) {
    String rest = name.substring(layerOf(name).length() + 1);
    if (rest.equals("PostgresAgreement")) { // The exported entry point of its part.
      return "postgres";
    }
    if (rest.contains(".")) {
      return rest.substring(0, rest.lastIndexOf('.'));
    }
    return BASE.matcher(name).matches() ? "BASE" : "TOP";
  }

  private Stream<File> sourcesOf(String layers) {
    return main.stream()
        .filter(type -> layerOf(type.getName()).matches(layers))
        .map(type -> MainClasses.sourceOf(type.getName()))
        .distinct();
  }

  private static String run(String tool, String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int status = ToolProvider.findFirst(tool).orElseThrow().run(writer, writer, arguments);
    assertThat(status).as("%s: %s", tool, output).isZero();
    return output.toString();
  }

  private static Map<String, List<String>> table(String text) {
    return text.lines()
        .map(line -> List.of(line.split("[: ]+")))
        .collect(toMap(row -> row.get(0), row -> row.subList(1, row.size())));
  }
}
