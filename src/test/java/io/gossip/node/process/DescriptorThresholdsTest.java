package io.gossip.node.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DescriptorThresholdsTest {
  @TempDir private Path process;
  private Path directory;
  private FileDescriptors descriptors;

  @BeforeEach
  void create() throws IOException {
    directory = Files.createDirectory(process.resolve("fd"));
    descriptors = new FileDescriptors(process);
  }

  @Test
  void aShortageStartsAt90PercentAndIsExhaustionAt99() throws IOException {
    limit("100");
    open(0, 89);
    assertEquals("none", check(1));
    open(89, 90);
    assertEquals("nearly 100", check(1));
    open(90, 98);
    assertEquals("nearly 100", check(1));
    open(98, 99);
    assertEquals("exhausted 100", check(1));
  }

  @Test
  void anImprovementIsReportedAfterFiveRounds() throws IOException {
    limit("10");
    open(0, 10);
    assertEquals("exhausted 10", check(3));
    Files.delete(directory.resolve("0"));
    assertEquals("exhausted 10", check(4));
    assertEquals("nearly 10", check(1));
    Files.delete(directory.resolve("1"));
    assertEquals("nearly 10", check(4));
    assertEquals("none", check(1));
  }

  @Test
  void threeFreeNumbersAtTheThresholdDoNotHideAShortage() throws IOException {
    limit("30");
    open(0, 24);
    open(27, 30);
    assertEquals("nearly 30", check(1));
  }

  @Test
  void aLoweredLimitIsNoticedAfterThirtyRounds() throws IOException {
    limit("unlimited");
    open(0, 10);
    assertEquals("none", check(1));
    limit("10");
    assertEquals("none", check(29));
    assertEquals("exhausted 10", check(1));
  }

  @Test
  void aRaisedLimitPreventsAFalseReport() throws IOException {
    limit("10");
    check(1);
    limit("100");
    open(0, 10);
    assertEquals("none", check(1));
  }

  @Test
  void anUnreadableLimitKeepsItsLastValue() throws IOException {
    limit("10");
    check(1);
    Files.delete(process.resolve("limits"));
    open(0, 10);
    assertEquals("exhausted 10", check(1));
  }

  private void limit(String soft) throws IOException {
    Files.writeString(process.resolve("limits"), "Max open files  " + soft + "  4096  files\n");
  }

  private void open(int from, int to) throws IOException {
    for (int i = from; i < to; i++) {
      Files.createFile(directory.resolve(Integer.toString(i)));
    }
  }

  private String check(int rounds) {
    for (int i = 0; i < rounds; i++) {
      descriptors.check();
    }
    return descriptors
        .shortage()
        .map(each -> (each.exhausted() ? "exhausted " : "nearly ") + each.limit())
        .orElse("none");
  }
}
