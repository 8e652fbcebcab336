package io.gossip.node.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.ChildJvm;
import io.gossip.harness.Processes;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileDescriptorsTest {
  @Test
  void nothingIsFoundWithoutProc(@TempDir Path empty) {
    FileDescriptors descriptors = new FileDescriptors(empty);
    descriptors.check();
    assertEquals(Optional.empty(), descriptors.shortage());
  }

  @Test
  @Timeout(60)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
  void aLeakIsReportedBeforeAndAtTheLimitAndForSomeRoundsAfterwards() throws Exception {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -n 1000; exec \"$@\"", "-"));
    command.addAll(ChildJvm.command("-cp", ChildJvm.classPath(), Leak.class.getName()));
    Processes.Result result = Processes.runWithSeparateErrors(new ProcessBuilder(command), 60);
    assertEquals(
        List.of("none", "nearly 1000", "exhausted 1000", "exhausted 1000", "none"),
        result.output().lines().toList(),
        result.errors());
  }

  static final class Leak {
    private static final FileDescriptors DESCRIPTORS = new FileDescriptors(Path.of("/proc/self"));
    private static final List<InputStream> OPEN = new ArrayList<>();

    public static void main(String[] args) throws IOException {
      print(1);
      int base = Path.of("/proc/self/fd").toFile().list().length;
      open(940 - base);
      print(1);
      open(1_000);
      print(1);
      for (InputStream each : OPEN) {
        each.close();
      }
      print(FileDescriptors.ROUNDS_TO_END - 1);
      print(1);
    }

    private static void open(int count) {
      try {
        for (int i = 0; i < count; i++) {
          OPEN.add(new FileInputStream("/dev/null"));
        }
      } catch (FileNotFoundException exhausted) {
        // The limit is reached.
      }
    }

    private static void print(int rounds) {
      for (int i = 0; i < rounds; i++) {
        DESCRIPTORS.check();
      }
      System.out.println(
          DESCRIPTORS
              .shortage()
              .map(each -> (each.exhausted() ? "exhausted " : "nearly ") + each.limit())
              .orElse("none"));
    }

    private Leak() {}
  }
}
