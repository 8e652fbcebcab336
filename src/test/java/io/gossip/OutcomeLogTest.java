package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class OutcomeLogTest {
  @TempDir private Path directory;

  @Test
  void recordsAClassThatIsSkippedDuringSetup() {
    assertThat(run(Skipped.class)).hasContent("skipped\tOutcomeLogTest$Skipped\tneeds a fixture");
  }

  @Test
  void recordsTheFirstFailureOnceARetryPasses() {
    Flaky.FAIL.set(true);
    String failure =
        "\tOutcomeLogTest\\$Flaky#sample\tOutcomeLogTest.java:\\d+ .*Error: two lines\n";
    assertThat(run(Flaky.class)).content().matches("failure" + failure);
    assertThat(run(Flaky.class)).content().matches("failure" + failure + "flaky" + failure);
  }

  @Test
  void aTestWithoutRetryStaysFailed() {
    Flaky.FAIL.set(true);
    run(NeverRetried.class);
    assertThat(run(NeverRetried.class)).content().startsWith("failure\t").hasLineCount(1);
  }

  @Test
  void namesTheArgumentsOfAParameterizedTest() {
    assertThat(run(Seeded.class))
        .content()
        .startsWith("failure\tOutcomeLogTest$Seeded#sample\tseed 8: ")
        .hasLineCount(1);
  }

  private Path run(Class<?> fixture) {
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(fixture))
                .configurationParameter("test.outcomes", directory.toString())
                .build());
    return directory.resolve(ProcessHandle.current().pid() + ".tsv");
  }

  static class Flaky {
    static final AtomicBoolean FAIL = new AtomicBoolean();

    @Test
    void sample() {
      if (FAIL.getAndSet(false)) {
        throw new AssertionError("two\nlines");
      }
    }
  }

  static class Seeded {
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {7, 8})
    void sample(int seed) {
      assertThat(seed).isOdd();
    }
  }

  @NoRetry
  static class NeverRetried extends Flaky {}

  static class Skipped extends Flaky {
    @BeforeAll
    static void skip() {
      assumeTrue(false, "needs a fixture");
    }
  }
}
