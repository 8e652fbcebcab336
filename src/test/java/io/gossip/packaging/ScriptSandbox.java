package io.gossip.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** A directory in which scripts of {@code deploy} see only mock programs and basic utilities. */
final class ScriptSandbox {
  private static final List<String> UTILITIES =
      List.of(
          "awk", "bash", "cat", "chmod", "cut", "dirname", "echo", "find", "grep", "mkdir", "mv",
          "paste", "rm", "sed", "sleep", "sort", "tail", "xargs");

  private final Path root;

  ScriptSandbox(Path root, String... scripts) throws IOException {
    this.root = root;
    for (String utility : UTILITIES) {
      program("bin/" + utility, "exec '" + InstalledProgram.assume(utility) + "' \"$@\"");
    }
    for (String script : scripts) {
      Files.copy(Path.of(script), file(script), StandardCopyOption.COPY_ATTRIBUTES);
    }
    Files.createFile(file("calls"));
  }

  /** {@code deploy/test.sh} with the real test sources, and mocks of everything that it runs. */
  static ScriptSandbox ofTestScript(Path root) throws IOException {
    ScriptSandbox sandbox =
        new ScriptSandbox(
            root,
            ".ci/run",
            "deploy/test.sh",
            "src/build/suite-files.sh",
            "src/build/suites.txt",
            "src/build/test-summary.awk");
    Files.createSymbolicLink(
        sandbox.file("src/test/java"), Path.of("src/test/java").toAbsolutePath());
    sandbox.mock("bin/java", "echo java.specification.version = 999");
    for (String program :
        List.of(
            "bin/npm",
            "bin/shellcheck",
            "deploy/lint.sh",
            "src/build/lint-sources.sh",
            "mvnw",
            "src/build/install-test-tools.sh",
            "src/build/newcomer.sh",
            "src/build/windows.sh")) {
      sandbox.mock(program, "");
    }
    return sandbox;
  }

  /** Resolves a path and creates its parent directories. */
  Path file(String name) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    return file;
  }

  /** Creates a program that logs its call and then runs this shell code. */
  void mock(String name, String code) throws IOException {
    program(name, "echo \"${0##*/} $*\" >>calls\n" + code);
  }

  private void program(String name, String code) throws IOException {
    Files.writeString(file(name), "#!/bin/sh\n" + code + "\n");
    assertTrue(file(name).toFile().setExecutable(true));
  }

  List<String> calls(String program) throws IOException {
    return Files.readAllLines(file("calls")).stream()
        .filter(call -> call.startsWith(program + " "))
        .toList();
  }

  /** Runs a command line, checks its exit code and returns its output. */
  String run(int exitCode, String line) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", line).directory(root.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", root + "/bin");
    builder.environment().put("DPKG_ROOT", root.toString());
    Processes.Result result = Processes.run(builder, 60);
    assertEquals(exitCode, result.exitCode(), result.output());
    return result.output();
  }
}
