package io.gossip.cli;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.gossip.cli.common.ThisProgram;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import java.io.File;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code gossip keygen > FILE} on a full disk, and output to a pipe that {@code head} has closed.
 */
@Timeout(120)
@Slow
class UnwrittenOutputTest {
  private static final File FULL = new File("/dev/full");

  @TempDir private Path folder;

  private static ProcessBuilder keygen(Redirect output) {
    return new ProcessBuilder(ThisProgram.launch("keygen")).redirectOutput(output);
  }

  private static String ended(Process process) throws Exception {
    try {
      // Not readAllBytes, which seeks in the pipe and fails under Wine.
      String said = process.errorReader(StandardCharsets.UTF_8).lines().collect(joining("\n"));
      return (Processes.awaitExit(process, 60, said) + " " + said).strip();
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void aFullDiskIsAFailure() throws Exception {
    Assumptions.assumeTrue(FULL.exists(), "needs /dev/full");
    String end = ended(Processes.start(keygen(Redirect.to(FULL))));
    assertTrue(end.startsWith("1 gossip: cannot write to standard output: "), end);
  }

  @Test
  void aClosedPipeIsNotAFailure() throws Exception {
    Process process = Processes.start(keygen(Redirect.PIPE));
    process.getInputStream().close();
    assertEquals("0", ended(process));
  }

  /** Systems name the reason in the user's language: "Tubería rota". */
  @Test
  @NeedsPosix("locales")
  void aClosedPipeIsNotAFailureInASpanishLocale() throws Exception {
    Assumptions.assumeTrue(
        new File("/usr/share/i18n/locales/es_ES").exists(), "the locales package is not installed");
    InstalledProgram.assume("localedef");
    String spanish = folder.resolve("es_ES.UTF-8").toString();
    ProcessBuilder localedef =
        new ProcessBuilder("localedef", "-i", "es_ES", "-f", "UTF-8", spanish);
    Assumptions.assumeTrue(
        Processes.run(localedef, 120).exitCode() == 0, "needs a localedef that can compile es_ES");
    ProcessBuilder keygen = keygen(Redirect.PIPE);
    keygen.environment().putAll(Map.of("LOCPATH", folder.toString(), "LC_ALL", "es_ES.UTF-8"));
    Process process = Processes.start(keygen);
    process.getInputStream().close();
    assertEquals("0", ended(process));
  }
}
