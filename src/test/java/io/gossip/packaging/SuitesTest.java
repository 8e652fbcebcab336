package io.gossip.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import io.gossip.NeedsPosix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Compares the tests that JUnit finds with those that {@code deploy/test.sh --full} selects. */
@NeedsPosix("/bin/sh")
class SuitesTest {
  /** Tools that use JUnit to write screenshots or figures, and are started by name. */
  private static final Pattern TOOLS = Pattern.compile(".*(Bench|/ContactSheets)\\.java");

  private static final Pattern SELECTION = Pattern.compile(" -D(?:it\\.)?test=(\\S+)");
  private static final String ADVICE = "assign each package to a suite in src/build/suites.txt";

  /** The tags that occur in each test class, by the path of its source. */
  private static final Map<String, Set<String>> FOUND = new LinkedHashMap<>();

  private static final List<String> MAVEN_CALLS = new ArrayList<>();

  @BeforeAll
  static void runTheScript(@TempDir Path root) throws Exception {
    ScriptSandbox sandbox = ScriptSandbox.ofTestScript(root);
    sandbox.run(0, "deploy/test.sh --full");
    MAVEN_CALLS.addAll(sandbox.calls("mvnw"));
  }

  @BeforeAll
  static void discoverTests() throws Exception {
    Path classes =
        Path.of(SuitesTest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectClasspathRoots(Set.of(classes)))
                    .filters(ClassNameFilter.excludeClassNamePatterns(".*\\$.*"))
                    .build());
    for (TestIdentifier engine : plan.getRoots()) {
      for (TestIdentifier type : plan.getChildren(engine)) {
        Set<String> tags = new TreeSet<>();
        plan.getDescendants(type)
            .forEach(test -> test.getTags().stream().map(TestTag::getName).forEach(tags::add));
        String name = ((ClassSource) type.getSource().orElseThrow()).getClassName();
        FOUND.put(name.replace('.', '/') + ".java", tags);
      }
    }
  }

  @Test
  void everyTestClassHasANameThatMavenSelects() {
    assertThat(FOUND.keySet().stream().filter(file -> !file.matches(".*(Test|IT)\\.java")))
        .as("the name of a test class must end with Test or IT")
        .allMatch(TOOLS.asMatchPredicate());
  }

  @Test
  void everyLongTestRunsInExactlyOneSuite() {
    assertSelectedOnce(
        "failsafe:verify", FOUND.keySet().stream().filter(file -> file.endsWith("IT.java")));
    assertSelectedOnce("-Dgroups=io.gossip.Slow", tagged("io.gossip.Slow"));
    assertSelectedOnce("@simulations", tagged("simulation"));
  }

  /** Maven ignores a name that matches no class, as long as another name matches. */
  @Test
  void everyNamedClassExists() throws Exception {
    Stream<String> listed =
        suites().values().stream()
            .flatMap(List::stream)
            .filter(name -> name.matches(".*(Test|IT)"));
    Stream<String> inScript = selected("").stream().filter(name -> !name.endsWith(".java"));
    assertThat(Stream.concat(listed, inScript).map(name -> "/" + name.replace('.', '/') + ".java"))
        .isNotEmpty()
        .allMatch(name -> FOUND.keySet().stream().anyMatch(file -> file.endsWith(name)));
  }

  @Test
  void theNightlyWorkflowRunsEverySuite() throws Exception {
    assertThat(Path.of(".github/workflows/nightly.yml"))
        .content()
        .contains("suite: " + suites().keySet());
  }

  @Test
  void theManualListsThePackagesOfEachSuite() throws Exception {
    List<String> page = Files.readAllLines(Path.of("src/main/asciidoc/internals/working.adoc"));
    suites()
        .forEach(
            (suite, names) -> {
              List<String> rows =
                  page.stream().filter(line -> line.contains(" |`" + suite + "` |")).toList();
              assertThat(rows).as(suite).hasSize(1);
              String cell = rows.get(0).substring(0, rows.get(0).indexOf(" |"));
              assertThat(
                      Pattern.compile("`([^`]+)`")
                          .matcher(cell)
                          .results()
                          .map(name -> name.group(1).replace("io.gossip", "root")))
                  .as(suite)
                  .containsExactlyElementsOf(suite.equals("gate") ? List.of() : names);
            });
  }

  private static void assertSelectedOnce(String stage, Stream<String> files) {
    List<String> selected = selected(stage);
    List<String> expected = files.toList();
    assertThat(expected).isNotEmpty();
    assertThat(expected.stream().filter(file -> !selected.contains(file))).as(ADVICE).isEmpty();
    assertThat(selected).doesNotHaveDuplicates();
  }

  private static Stream<String> tagged(String tag) {
    return FOUND.keySet().stream()
        .filter(file -> file.endsWith("Test.java") && FOUND.get(file).contains(tag));
  }

  /** The classes that are selected by the calls of Maven with this argument. */
  private static List<String> selected(String argument) {
    return MAVEN_CALLS.stream()
        .filter(call -> call.contains(argument))
        .flatMap(call -> SELECTION.matcher(call).results())
        .flatMap(match -> Stream.of(match.group(1).split(",")))
        .toList();
  }

  private static Map<String, List<String>> suites() throws Exception {
    Map<String, List<String>> suites = new LinkedHashMap<>();
    for (String line : Files.readAllLines(Path.of("src/build/suites.txt"))) {
      if (!line.startsWith("#")) {
        List<String> words = List.of(line.split(" +"));
        suites
            .computeIfAbsent(words.get(0), name -> new ArrayList<>())
            .addAll(words.subList(1, words.size()));
      }
    }
    return suites;
  }
}
