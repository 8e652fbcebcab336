package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code deploy/gossip} with a mock java that prints its arguments. */
@Timeout(120)
@NeedsPosix("/bin/sh")
class GossipScriptTest {
  private static final String JAVA =
      """
      #!/bin/sh
      echo "$*" >> calls
      for word; do
        case $word in -XX:ArchiveClassesAtExit=*) echo classes > "${word#*=}" ;; esac
        printf '%s\\n' "$word"
      done
      [ "$word" = -version ] || exit "${CODE:-0}"
      """;

  @TempDir private Path folder;
  private Path script;
  private final Map<String, String> environment = new TreeMap<>();

  @BeforeEach
  void install() throws IOException {
    Path home = Files.createDirectories(folder.resolve("my java"));
    program(Files.createDirectories(home.resolve("bin")).resolve("java"), JAVA);
    Path deploy = Files.createDirectories(folder.resolve("opt/gossip/deploy"));
    script = program(deploy.resolve("gossip"), Files.readString(Path.of("deploy/gossip")));
    Files.createDirectories(folder.resolve("opt/gossip/target"));
    Files.writeString(folder.resolve("opt/gossip/target/gossip.jar"), "jar");
    environment.put("JAVA_HOME", home.toString());
    environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
  }

  @Test
  void findsTheJarThroughLinksAndPassesAllArguments() throws Exception {
    Path bin = Files.createDirectories(folder.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("g"), Path.of("../opt/gossip/deploy/gossip"));
    Path link = Files.createSymbolicLink(bin.resolve("gossip"), bin.resolve("g"));
    List<String> words = run(0, link.toString(), "agent", "--name", "a b");
    assertEquals(List.of("agent", "--name", "a b"), words.subList(words.size() - 3, words.size()));
    Path jar = Path.of(words.get(words.indexOf("-jar") + 1));
    assertTrue(Files.isSameFile(folder.resolve("opt/gossip/target/gossip.jar"), jar));
  }

  @Test
  void followsARelativeLinkInTheWorkingDirectory() throws Exception {
    Files.createSymbolicLink(folder.resolve("gossip"), folder.relativize(script));
    environment.put("CDPATH", folder.toString());
    assertTrue(run(0, "sh", "gossip", "agent").contains("agent"));
    Path jar = Files.writeString(folder.resolve("other.jar"), "jar");
    environment.put("GOSSIP_JAR", "other.jar");
    assertTrue(run(0, "sh", "gossip", "agent").contains(jar.toRealPath().toString()));
  }

  @Test
  void onlyWarmUpCreatesTheAgentsArchive() throws Exception {
    assertFalse(has(run(0, script.toString(), "agent"), "Archive"));
    assertFalse(has(run(0, script.toString(), "warm-up", "--help"), "Archive"));
    assertEquals(2, Files.readAllLines(folder.resolve("calls")).size(), "one JVM per command");
    try (Stream<Path> files = Files.list(folder.resolve("cache/gossip"))) {
      assertEquals(List.of(), files.toList());
    }
    assertTrue(has(run(0, script.toString(), "warm-up"), "gossip: created CDS archive"));
    environment.put("TZ", "XYZ-9");
    environment.put("JAVA_OPTS", "-Xmx1g -Da=b");
    assertTrue(has(run(0, script.toString(), "agent"), "-XX:SharedArchiveFile="));
  }

  @ParameterizedTest
  @CsvSource({
    "-Xms64m, -Xms8m",
    "-XX:MinHeapSize=64m, -Xms8m",
    "-XX:TieredStopAtLevel=4, -XX:TieredStopAtLevel=1",
    "-XX:+UsePerfData, -XX:-UsePerfData",
    "-XX:+AggressiveHeap, -XX:+UseSerialGC",
    "@options, -XX:+UseSerialGC",
    "-XX:VMOptionsFile=options, -XX:+UseSerialGC",
    "-Xshare:off, Archive",
    "-javaagent:profiler.jar, Archive",
  })
  @Slow
  void omitsDefaultsThatConflictWithTheUsersOptions(String option, String omitted)
      throws Exception {
    assertTrue(has(run(0, script.toString(), "members"), omitted));
    environment.put("JDK_JAVA_OPTIONS", option);
    assertFalse(has(run(0, script.toString(), "members"), omitted));
  }

  @Test
  void createsNoArchiveOnAFullDisk() throws Exception {
    program(folder.resolve("df"), "#!/bin/sh\necho header; echo disk 1000 990 10 99% /\n");
    environment.put("PATH", folder + ":" + System.getenv("PATH"));
    assertFalse(has(run(0, script.toString(), "members"), "Archive"));
    assertTrue(has(run(0, script.toString(), "warm-up"), "has less than 100 MiB free"));
  }

  @Test
  void fallsBackToThePathWhenJavaHomeIsStale() throws Exception {
    environment.put("JAVA_HOME", folder.resolve("none").toString());
    environment.put("PATH", folder.resolve("my java/bin") + ":" + System.getenv("PATH"));
    assertTrue(run(0, script.toString(), "members").contains("members"));
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, as systemd does")
  void theSystemdUnitRebuildsATruncatedArchive() throws Exception {
    InstalledProgram.assume("cmp");
    String command =
        Files.readString(Path.of("deploy/systemd/gossip.service"))
            .replace("\\\n", " ")
            .replaceFirst("(?s).*ExecStartPre=-/bin/sh -c '([^']*)'.*", "$1")
            .replace("/var/cache/gossip", ".")
            .replace("/usr/bin/java", "'my java/bin/java'")
            .replace("/opt/gossip/", "opt/gossip/target/");
    assertTrue(run(0, "sh", "-c", command).contains("warm-up"));
    assertEquals(List.of(), run(0, "sh", "-c", command));
    Path archive = Files.writeString(folder.resolve("classes.jsa"), "cl");
    run(0, "sh", "-c", command);
    assertEquals("classes\n", Files.readString(archive));
  }

  @Test
  @Slow
  void aShortCommandWritesAnArchiveForTheNext() throws Exception {
    String made = "-XX:ArchiveClassesAtExit=";
    String used = "-XX:SharedArchiveFile=";
    environment.put("CODE", "1");
    assertTrue(has(run(1, script.toString(), "members"), made));
    environment.remove("CODE");
    assertTrue(has(run(0, script.toString(), "members"), made), "a failure leaves none");
    assertTrue(has(run(0, script.toString(), "members"), used));
    assertTrue(has(run(0, script.toString(), "leave"), made), "each has its own");
    Files.writeString(folder.resolve("opt/gossip/target/gossip.jar"), "a newer jar");
    assertTrue(has(run(0, script.toString(), "members"), made));
    try (Stream<Path> archives = Files.list(folder.resolve("cache/gossip"))) {
      assertEquals(2, archives.count(), "the old one is gone");
    }
  }

  @Test
  void worksWithoutADirectoryForArchives() throws Exception {
    environment.put("XDG_CACHE_HOME", "/dev/null");
    assertFalse(has(run(0, script.toString(), "members"), "Archive"));
  }

  @Test
  void aMissingPrerequisiteIsReportedInOneLine() throws Exception {
    environment.put("GOSSIP_JAR", "no.jar");
    assertEquals(
        List.of("gossip: cannot find no.jar; set GOSSIP_JAR to the path of the jar"),
        run(1, script.toString(), "members"));
    environment.put("JAVA_HOME", folder.resolve("none").toString());
    environment.put("PATH", folder.resolve("none").toString());
    assertEquals(
        List.of("gossip: cannot find java in JAVA_HOME or on the PATH"),
        run(1, script.toString(), "members"));
  }

  private static boolean has(List<String> words, String part) {
    return words.stream().anyMatch(word -> word.contains(part));
  }

  private List<String> run(int exit, String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("GOSSIP_"));
    builder.environment().keySet().removeIf(name -> name.contains("JAVA_"));
    builder.environment().putAll(environment);
    Processes.Result result = Processes.run(builder, 120);
    assertEquals(exit, result.exitCode(), result.output());
    return result.output().lines().toList();
  }

  private static Path program(Path file, String text) throws IOException {
    Files.writeString(file, text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
