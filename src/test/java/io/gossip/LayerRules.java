package io.gossip;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.gossip.MainClasses.nameOf;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
  /**
   * A layer may use only those that it names, which are above it. It includes its subpackages,
   * except those with a row of their own. "vertx" stands for Vert.x, Netty and isolation.
   */
  private static final Map<String, List<String>> MAY_USE =
      table(
          """
          member:
          core.message: member
          core.protocol: core.message member
          core.wire: core.message member
          core.serf: core.protocol core.message member
          core.crdt: member
          core.state: core.crdt core.message member
          core.peer: core.serf core.state core.crdt core.protocol core.message member
          services.calls: member
          services: services.calls member
          services.keyed: services.calls services member
          services.singleton: services.calls services member
          services.jobs: services.singleton services.calls services member
          shareddata.sessions.format: member
          shareddata.raft: shareddata.sessions.format member
          sim: core.peer core.serf core.state core.protocol core.wire core.message member
          isolation: vertx services member
          config.input: vertx member
          bus.wording: member
          bus: vertx bus.wording services.singleton services.keyed member
          monitoring: vertx bus services.keyed services.calls services member
          agreement: vertx
          assembly: vertx agreement monitoring bus services.jobs services.singleton services.keyed services.calls services member
          monitoring.health.history: vertx bus services.singleton member
          monitoring.health: vertx monitoring.health.history bus member
          monitoring.metrics: vertx member
          remote: vertx core.wire core.message member
          node: vertx remote assembly monitoring bus config.input services.calls core.peer core.serf core.state core.crdt core.protocol core.wire core.message services member
          storage: vertx monitoring.health.history assembly monitoring bus config.input member
          client: vertx assembly monitoring bus config.input core.crdt services.singleton services.keyed services.calls services member
          web: vertx client monitoring.metrics monitoring.health monitoring.health.history assembly monitoring bus config.input services.jobs services.singleton member
          composition: vertx web storage node
          config: vertx web storage node config.input member
          config.member: vertx agreement config web storage node config.input services.keyed member
          shareddata.encoding: vertx member
          shareddata.sessions: vertx shareddata.sessions.format shareddata.encoding assembly member
          shareddata: vertx shareddata.sessions shareddata.sessions.format shareddata.encoding config.member agreement config storage node assembly monitoring bus config.input shareddata.raft services.singleton services.keyed services.calls services member
          testing: vertx shareddata.sessions shareddata.encoding agreement client assembly monitoring bus core.crdt services.jobs services.singleton services.keyed services member
          integration: vertx client monitoring.metrics bus config.input member
          integration.cluster: vertx shareddata config.member agreement composition web storage node assembly monitoring bus config.input services.singleton services.keyed services.calls services member
          app: vertx shareddata.sessions shareddata config.member agreement config composition web client storage node assembly monitoring bus config.input services.jobs services member
          cli: vertx integration.cluster shareddata config.member config composition web client storage node remote monitoring.health monitoring.health.history assembly monitoring bus config.input sim member
          """);

  /** The types whose package is not that of their layer, each with where it belongs. */
  private static final Map<String, List<String>> HOMES =
      table(
          """
          integration.cluster.Agreement: agreement
          integration.cluster.FencedLock: agreement
          integration.cluster.MapIncrement: agreement
          integration.cluster.PostgresAgreement: shareddata.postgres
          integration.cluster.GossipClusterOptions: config.member
          integration.cluster.ClusteredBusOptions: config.member
          """);

  /** Each part of a layer may use only those after it. See partOf for TOP and BASE. */
  private static final Map<String, List<String>> PARTS =
      table(
          """
          core.protocol: TOP dispatch detection sync broadcast membership context queue table BASE
          node: TOP runtime tracking transport stats process BASE
          storage: TOP sqlite file store
          shareddata: TOP replicated postgres nodes calls
          integration.cluster: TOP eventbus
          shareddata.raft: TOP rules client leader engine store message data model
          web: bundle TOP auth tls BASE metrics api http
          """);

  private static final Pattern BASE =
      Pattern.compile(
          "core\\.protocol\\.(?!Swim$|LayerDoor$)\\w+"
              + "|node\\.(?!GossipVerticle$)\\w+"
              + "|web\\.WebOptions(Converter)?");

  static final String CORE = "member|(core(?!.wire)|services(?!.calls))[a-z.]*";
  static final String RAFT = "shareddata.raft";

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

  @Test
  void eachLayerUsesOnlyThoseAboveIt() {
    List<String> above = new ArrayList<>(List.of("vertx"));
    MAY_USE.forEach(
        (layer, used) -> {
          assertThat(above).as("the layers above %s", layer).containsAll(used);
          above.add(layer);
        });
  }

  @Test
  void theLayoutTableNamesEveryLayer() {
    String page = contentOf(new File("src/main/asciidoc/internals/working.adoc"));
    String layout = page.substring(page.indexOf("== Source layout"), page.indexOf("== Code paths"));
    assertThat(MAY_USE.keySet())
        .filteredOn(layer -> !layer.equals("agreement")) // It is no package.
        .allSatisfy(layer -> assertThat(layout).contains("`" + layer + "`"));
  }

  /** The order of the tables already rules out all other cycles. */
  @Test
  @Slow
  void packagesFormNoCycle() {
    SliceAssignment byPackage =
        new SliceAssignment() {
          @Override
          public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = placeOf(type.getName());
            return main.contain(type.getName()) && !PARTS.containsKey(layerOf(name))
                ? SliceIdentifier.of(name.substring(0, name.lastIndexOf('.')))
                : SliceIdentifier.ignore();
          }

          @Override
          public String getDescription() {
            return "the packages of layers without parts";
          }
        };
    slices().assignedFrom(byPackage).should().beFreeOfCycles().check(main);
  }

  /** Reads the sources, because ArchUnit does not see synchronized blocks. */
  @Test
  void theCoreAndRaftTakeNoLocks() {
    var locks = Pattern.compile("(?m)^[^*\\n]*synchronized").asPredicate();
    assertThat(sourcesOf(CORE + "|" + RAFT).filter(file -> locks.test(contentOf(file)))).isEmpty();
  }

  @Test
  @Slow
  void theCoreCompilesWithTheBaseModuleAlone(@TempDir File out) {
    var options = Stream.of("--limit-modules", "java.base", "-proc:none", "-d", out.getPath());
    var files = sourcesOf(CORE + "|services.calls").map(File::getPath);
    run("javac", Stream.concat(options, files).toArray(String[]::new));
  }

  private static boolean mayUse(String userClass, String usedClass) {
    String user = placeOf(userClass);
    String used = placeOf(usedClass);
    String layer = layerOf(user);
    assertThat(MAY_USE).as("add the layer of %s to MAY_USE", user).containsKey(layer);
    List<String> parts = PARTS.getOrDefault(layer, List.of(partOf(user)));
    assertThat(parts).as("add the package of %s to PARTS", user).contains(partOf(user));
    if (used.matches("(io\\.vertx|io\\.netty|isolation)\\..*")) {
      return MAY_USE.get(layer).contains("vertx");
    } else if (!usedClass.startsWith("io.gossip.")) {
      return true;
    } else if (user.startsWith(RAFT + ".rules.")) { // Its decisions are a function of values.
      return used.matches("(shareddata\\.raft\\.(rules|message|data|model)|member)\\..*");
    } else if (!layerOf(used).equals(layer)) {
      return MAY_USE.get(layer).contains(layerOf(used)) || isReturnedByApi(user, used);
    } else if (layer.equals("integration")) {
      return partOf(user).equals(partOf(used));
    }
    return !PARTS.containsKey(layer) || parts.indexOf(partOf(user)) <= parts.indexOf(partOf(used));
  }

  /** Commands receive these types of the core from public methods of node and sim. */
  private static boolean isReturnedByApi(String user, String used) {
    return (user.matches("cli\\.(agent|sim)\\..*") && used.equals("core.protocol.ProtocolConfig"))
        || (user.equals("cli.sim.SimulatedGroup")
            && used.matches(
                "core\\.(peer\\.(Peer|StateCommands|WatchInputs)|protocol\\.Ties|message\\.Announcement)"));
  }

  /** The name that a class has in the tables. A package "internal" counts as its parent. */
  private static String placeOf(String className) {
    String name = nameOf(className).replace(".internal.", ".");
    List<String> home = HOMES.get(name.replaceFirst("Converter$", ""));
    return home == null ? name : home.getFirst() + name.substring(name.lastIndexOf('.'));
  }

  private static String layerOf(String name) {
    String layer = name;
    while (!MAY_USE.containsKey(layer) && layer.contains(".")) {
      layer = layer.substring(0, layer.lastIndexOf('.'));
    }
    return layer;
  }

  /** The subpackage of a class. A class in the layer's own package is TOP unless it is in BASE. */
  private static String partOf(String name) {
    String rest = name.substring(layerOf(name).length() + 1);
    if (rest.contains(".")) {
      return rest.substring(0, rest.lastIndexOf('.'));
    }
    return BASE.matcher(name).matches() ? "BASE" : "TOP";
  }

  private Stream<File> sourcesOf(String layers) {
    return main.stream()
        .filter(type -> layerOf(placeOf(type.getName())).matches(layers))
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
        .collect(
            toMap(
                row -> row.get(0),
                row -> row.subList(1, row.size()),
                (first, _) -> first,
                LinkedHashMap::new));
  }
}
