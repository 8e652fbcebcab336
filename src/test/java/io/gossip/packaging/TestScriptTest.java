package io.gossip.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code deploy/test.sh} against a mock Maven. */
@Slow
@NeedsPosix("/bin/sh")
class TestScriptTest {
  private ScriptSandbox sandbox;

  @BeforeEach
  void mockStages(@TempDir Path root) throws Exception {
    sandbox = ScriptSandbox.ofTestScript(root);
    sandbox.mock("mvnw", "cat outcomes >target/test-outcomes/1.tsv; echo output of Maven");
    outcomes("");
  }

  private void outcomes(String lines) throws Exception {
    Files.writeString(sandbox.file("outcomes"), lines);
  }

  @Test
  void listsSkippedSuitesAndInstallsNothingByDefault() throws Exception {
    outcomes(
        """
        skipped\tAIT\tserf is not installed
        skipped\tBIT#one\tserf is not installed
        skipped\tBIT#two\tserf is not installed
        """);
    assertThat(sandbox.run(0, "deploy/test.sh"))
        .contains(
            "serf is not installed\n    AIT, BIT (2)\n", "needs deploy/test.sh --suite or --full\n")
        .doesNotContain("output of Maven");
    assertThat(sandbox.calls("mvnw")).singleElement().asString().contains("-Pquick");
    assertThat(sandbox.calls("install-test-tools.sh")).isEmpty();
  }

  @Test
  void ciInstallsProgramsAndRunsTheStagesOfTheGateInTurn() throws Exception {
    assertThat(sandbox.run(0, "bash .ci/run"))
        .containsSubsequence(
            Stream.of(
                    "Build",
                    "Class archive",
                    "Lint",
                    "Quick tests",
                    "Simulations",
                    "Integration tests")
                .flatMap(stage -> Stream.of(stage + "\n", stage + ": passed\n"))
                .toList());
    assertThat(sandbox.calls("install-test-tools.sh"))
        .containsExactly("install-test-tools.sh gate");
    assertThat(sandbox.calls("lint.sh")).containsExactly("lint.sh --java");
    assertThat(sandbox.calls("lint-sources.sh")).hasSize(1);
    assertThat(sandbox.calls("mvnw"))
        .satisfiesExactly(
            call -> assertThat(call).endsWith("--version"),
            call -> assertThat(call).contains("package -DskipTests -Dmaven.test.skip=false"),
            call -> assertThat(call).contains("surefire:test -Pquick"),
            call -> assertThat(call).contains("-Dseeds=2 surefire:test@simulations -DfirstSeed=1 "),
            call -> assertThat(call).contains("failsafe:verify", "-Dit.test="));
  }

  @ParameterizedTest
  @CsvSource({
    "mvnw, package, Build, 2",
    "bin/java, -Xshare:dump, Class archive, 2",
    "src/build/lint-sources.sh, '', Lint, 2",
    "deploy/lint.sh, '', Lint, 2",
    "mvnw, -Pquick, Quick tests, 3",
    "mvnw, @simulations, Simulations, 4",
    "mvnw, failsafe:verify, Integration tests, 5",
  })
  void theGateStopsAtTheFirstFailure(String program, String argument, String stage, int mavenCalls)
      throws Exception {
    sandbox.mock(program, "case \"$*\" in *" + argument + "*) echo the cause; exit 1 ;; esac");
    assertThat(sandbox.run(1, "deploy/test.sh --suite gate"))
        .contains(".log:\nthe cause\n")
        .containsPattern("stage failed: (gate: )?" + stage + "\n")
        .endsWith("run again: deploy/test.sh --suite gate --seed 1\n");
    assertThat(sandbox.calls("mvnw")).hasSize(mavenCalls);
  }

  @Test
  void fullBuildsOnceAndRunsOneStageAtATime() throws Exception {
    for (String program : List.of("mvnw", "deploy/lint.sh", "src/build/newcomer.sh")) {
      sandbox.mock(program, "mkdir running && sleep 0.02 && rm -r running");
    }
    sandbox.run(0, "deploy/test.sh --install --full");
    assertThat(sandbox.calls("install-test-tools.sh"))
        .containsExactly("install-test-tools.sh all", "install-test-tools.sh windows");
    assertThat(sandbox.calls("mvnw"))
        .anyMatch(call -> call.contains("-Pvertx-suites"))
        .anyMatch(call -> call.contains("surefire:test -Poldest-vertx -Pquick"))
        .anyMatch(call -> call.contains("invoker:run"))
        .filteredOn(call -> call.contains("package -DskipTests"))
        .hasSize(1);
  }

  @Test
  void runsOnlyTheNamedSuitesWithTheGivenSeed() throws Exception {
    sandbox.run(0, "deploy/test.sh --suite soak --suite sim-data --seed 42");
    assertThat(sandbox.calls("mvnw"))
        .satisfiesExactly(
            call -> assertThat(call).contains("package"),
            call -> assertThat(call).contains("@simulations", "/StackTest", "-DfirstSeed=42 "),
            call -> assertThat(call).contains("-Dfull ", "/SoakIT", "-DfirstSeed=42 "));
  }

  @Test
  void theWindowsSuiteIsSkippedWithoutWineUnlessItWasToBeInstalled() throws Exception {
    sandbox.mock("src/build/windows.sh", "echo Wine is not installed; exit 1");
    assertThat(sandbox.run(0, "deploy/test.sh --suite windows"))
        .contains("Wine is not installed\n    Tests under Wine\n");
    assertThat(sandbox.run(1, "deploy/test.sh --suite windows --install"))
        .contains("Tests under Wine was skipped despite --install");
    assertThat(sandbox.calls("install-test-tools.sh"))
        .containsExactly("install-test-tools.sh windows");
  }

  @Test
  void aMissingProgramFailsWithInstall() throws Exception {
    outcomes("skipped\tAIT\tserf is not installed\n");
    assertThat(sandbox.run(1, "deploy/test.sh --install")).contains("AIT was skipped despite");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "assumption is not true", "void a() is @Disabled"})
  void aSkipWithoutAReasonFails(String reason) throws Exception {
    outcomes("skipped\tATest#a\t" + reason + "\n");
    assertThat(sandbox.run(1, "deploy/test.sh")).contains("ATest was skipped without a reason");
  }

  @Test
  void aFailedStageFailsTheRunAfterTheOtherStages() throws Exception {
    sandbox.mock("mvnw", "case \"$*\" in *SoakIT*) echo the cause; exit 1 ;; esac");
    assertThat(sandbox.run(1, "deploy/test.sh --full"))
        .contains(
            "soak-Integration-tests.log:\nthe cause\n", "stage failed: soak: Integration tests");
    assertThat(sandbox.calls("newcomer.sh")).hasSize(2);
  }

  @Test
  void flakyTestsAreReportedAndLimited() throws Exception {
    String flaky = "failure\tATest#a\texpected 2\nflaky\tATest#a\texpected 2\n";
    outcomes(flaky);
    assertThat(sandbox.run(0, "deploy/test.sh"))
        .contains("ATest#a\n    expected 2")
        .endsWith("flaky tests: 1\n");
    outcomes(flaky.repeat(4));
    assertThat(sandbox.run(1, "deploy/test.sh")).contains("4 tests needed a retry");
  }

  @ParameterizedTest
  @CsvSource({
    "seed 9: a write was lost, 9, ' -Dseed=9'",
    "no answer from seed 127.0.0.1, 7 (the first of the run), ''",
  })
  void theLastLinesNameTheTestItsSeedItsLogAndItsCommand(String cause, String seed, String option)
      throws Exception {
    sandbox.mock(
        "mvnw",
        "case \"$*\" in *test.outcomes*) cat outcomes >target/test-outcomes/1.tsv; exit 1 ;; esac");
    outcomes("failure\traft.ATest#a\t" + cause + "\n");
    String command =
        "PATH=$PWD/target/conda/bin:$PATH ./mvnw surefire:test@simulations -DfirstSeed=7"
            + option
            + " '-Dtest=io.gossip.raft.ATest#a'";
    String log = "target/test-logs/sim-data-Simulations.log";
    assertThat(sandbox.run(1, "deploy/test.sh --suite sim-data --seed 7"))
        .endsWith(
            "test failed: raft.ATest#a\n    %s\n    seed: %s\n    log: %s\n    run alone: %s\n"
                .formatted(cause, seed, log, command));
    assertThat(sandbox.file(log)).exists();
  }

  @Test
  void aFailedBuildEndsTheRun() throws Exception {
    sandbox.mock("mvnw", "exit 1");
    assertThat(sandbox.run(1, "deploy/test.sh --full")).contains("stage failed: Build");
    assertThat(sandbox.calls("mvnw")).hasSize(1);
  }

  @Test
  void onlyIntegrationTestsAreRetried() throws Exception {
    sandbox.run(0, "deploy/test.sh --suite gate");
    assertThat(sandbox.calls("mvnw"))
        .anyMatch(call -> call.contains("failsafe.rerunFailingTestsCount=1"))
        .noneMatch(call -> call.contains("surefire.rerun"));
  }

  @Test
  void theRetryCanBeTurnedOff() throws Exception {
    sandbox.run(0, "deploy/test.sh --suite gate --no-retry");
    assertThat(sandbox.calls("mvnw")).isNotEmpty().noneMatch(call -> call.contains("TestsCount=1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--suite | --suite must name a suite, but is ''",
        "--suite gates | --suite must name a suite, but is 'gates'",
        "--suite gate --full | --suite gate cannot be combined with --full",
        "--seed -1 | --seed must be from 0 to 999999999, but is '-1'",
      })
  void rejectsAnInvalidValue(String options, String message) throws Exception {
    assertThat(sandbox.run(2, "deploy/test.sh " + options)).contains(message, "Usage");
    assertThat(sandbox.calls("mvnw")).isEmpty();
  }

  @Test
  void rejectsAnUnknownOption() throws Exception {
    assertThat(sandbox.run(2, "deploy/test.sh --ful")).contains("Unknown option: --ful", "Usage");
    assertThat(sandbox.calls("mvnw")).isEmpty();
  }
}
