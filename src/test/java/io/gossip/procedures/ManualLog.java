package io.gossip.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.SpeedLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The log that a page of the manual shows in its block with the role {@code log}. */
final class ManualLog {
  /** Gives a network namespace an address, and the hardware address without which Netty warns. */
  static final String NETWORK =
      """
      ip link set lo up
      ip link add eth0 type veth peer name other
      ip address add 10.0.0.5/24 dev eth0
      ip link set eth0 up
      ip link set other up
      """;

  private static final Pattern BLOCK = Pattern.compile("(?ms)^\\[\\.log]\\n----\\n(.*?)^----$");

  private final List<String> shown;

  ManualLog(String page) throws IOException {
    Matcher block = BLOCK.matcher(Files.readString(Path.of("src/main/asciidoc", page)));
    assertTrue(block.find(), page + " shows no log");
    shown = comparable(block.group(1));
  }

  /** Compares a complete log of a program that ran in this directory. */
  void assertSame(String log, Path directory) throws IOException {
    assertEquals(shown, comparable(log, directory), log);
  }

  /** The same, but the log may have further lines. */
  void assertIncludedIn(String log, Path directory) throws IOException {
    assertTrue(comparable(log, directory).containsAll(shown), log);
  }

  /** Checks that a log has only informational lines of this library. */
  static void assertNoWarning(String log) {
    assertTrue(comparable(log).stream().allMatch(line -> line.startsWith("INFO io.gossip.")), log);
  }

  private static List<String> comparable(String log, Path directory) throws IOException {
    return comparable(log.replace(directory.toRealPath().toString(), "/srv/app"));
  }

  /** Leaves out what differs between runs: order, threads, host name, class path and members. */
  private static List<String> comparable(String log) {
    return SpeedLimits.withoutLoadWarnings(log.lines().toList()).stream()
        .filter(line -> !line.startsWith("Picked up JAVA_TOOL_OPTIONS"))
        .filter(line -> !line.contains("Outside the container, get its token"))
        // These depend on which node is the first to run.
        .filter(line -> !line.matches(".*(Some seeds are missing|No other seed is running).*"))
        .map(line -> line.replaceFirst("^\\[[^]]*] ", ""))
        .map(line -> line.replaceAll("\\S+-vertx-", "web-vertx-"))
        .map(line -> line.replaceFirst("file:\\S+/vertx-gossip", "file:vertx-gossip"))
        .map(line -> line.replaceFirst("file:\\S+/(gossip-web-\\d+)-\\d+", "file:$1"))
        .map(line -> line.replaceFirst("with \\d other members? known", "with N known"))
        .sorted()
        .toList();
  }
}
