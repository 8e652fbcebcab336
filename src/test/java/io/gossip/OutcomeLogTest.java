package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    assertThat(run(Flaky.class)).doesNotExist();
    assertThat(run(Flaky.class))
        .hasContent("flaky\tOutcomeLogTest$Flaky#sample\tjava.lang.AssertionError: two lines");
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

  static class Skipped extends Flaky {
    @BeforeAll
    static void skip() {
      assumeTrue(false, "needs a fixture");
    }
  }
}
