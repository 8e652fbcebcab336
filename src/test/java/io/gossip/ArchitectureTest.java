package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The fixed parts of the design, which no optimization may replace. */
class ArchitectureTest {
  private static final Path SOURCES = Path.of("src/main/java/io/gossip");

  @Test
  void gossipVerticleCreatesThePeersOnlyUdpSocket() throws IOException {
    assertEquals(Set.of("GossipVerticle"), classesWith("node", "vertx\\.createDatagramSocket\\("));
    assertEquals(Set.of(), classesWith("node", "DatagramChannel|datagram\\.impl|setAccessible"));
    // Looks up the default route, and sends nothing.
    assertEquals(Set.of("HostAddresses"), classesWith("node", "java\\.net\\.Datagram"));
  }

  /** ProtocolPeriodTest shows that no one-shot timer takes its place. */
  @Test
  void gossipVerticlesPeriodicTimerDrivesTheProtocolPeriod() throws IOException {
    assertEquals(Set.of("GossipVerticle"), classesWith("node", "(implements|new) NodeResources"));
    assertEquals(
        Set.of("GossipVerticle"),
        classesWith("node", "void startTimer\\([^}]*vertx\\.setPeriodic\\("));
    assertEquals(Set.of("ProtocolPeriod"), classesWith("node", "\\.startTimer\\("));
  }

  @Test
  void storageVerticleWritesThroughVertxJdbcClient() throws IOException {
    assertEquals(Set.of("SqliteWriter"), classesWith("storage", "JDBCPool\\.pool\\("));
    assertTrue(
        classesWith("storage", "import io\\.vertx\\.sqlclient\\.SqlConnection;")
            .contains("SqliteStore"));
    // Plain JDBC only checks the file and reads from it.
    assertEquals(
        Set.of("SqliteFile", "SqliteReader", "IntegrityCheck"),
        classesWith("storage", "createStatement\\(|prepareStatement\\("));
    assertEquals(Set.of(), classesWith("storage", "executeUpdate\\(|addBatch\\("));
  }

  /** The classes of a package whose code, excluding comments, matches the expression. */
  private static Set<String> classesWith(String packageName, String expression) throws IOException {
    Pattern pattern = Pattern.compile(expression);
    Set<String> classes = new TreeSet<>();
    try (Stream<Path> files = Files.walk(SOURCES.resolve(packageName))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String code = Files.readString(file).replaceAll("(?s)/\\*.*?\\*/|//[^\\n]*", "");
        if (pattern.matcher(code).find()) {
          classes.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }
    return classes;
  }
}
