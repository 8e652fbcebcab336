package io.gossip.web.auth;

import static io.gossip.FileModes.assertMode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NeedsPosix;
import io.gossip.config.Logged;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file that proves who runs a peer. */
class OwnerTokenTest {
  private static final int NOBODY = 65_534;

  @TempDir Path folder;

  private final Map<String, String> environment = new HashMap<>();
  private Path session;
  private Path temporary;

  @BeforeEach
  void makeFolders() throws Exception {
    session = Files.createDirectory(folder.resolve("session"));
    temporary = Files.createDirectory(folder.resolve("temporary"));
    environment.put("XDG_RUNTIME_DIR", session.toString());
  }

  private OwnerToken listening(int port) {
    return listening("127.0.0.1", port);
  }

  private OwnerToken listening(String address, int port) {
    OwnerToken token = new OwnerToken(environment::get, temporary, Optional.empty());
    token.listening(address, port, "http://" + address + ":" + port);
    return token;
  }

  private static List<Path> in(Path folder) throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  @Test
  void theFilesAreOwnerOnlyAndDeletedOnShutdown() throws Exception {
    OwnerToken token = listening(8080);
    Path file = token.file(8080).orElseThrow();
    assertEquals(session, file.getParent());
    assertEquals(token.text(), Files.readString(file).strip());
    assertEquals(2, in(session).size(), "the token and the page");
    for (Path each : in(session)) {
      assertMode("rw-------", each);
    }
    token.remove();
    assertEquals(Optional.empty(), token.file(8080), "a request after the end");
    assertEquals(List.of(), in(session));
  }

  @Test
  void isAcceptedOnlyAsABearerToken() {
    OwnerToken token = listening(8080);
    assertTrue(token.fits("Bearer " + token.text()));
    assertTrue(token.fits("bearer  " + token.text()));
    assertFalse(token.fits("Basic " + token.text()));
    assertFalse(token.fits("Bearer " + listening(8080).text()));
    assertFalse(token.fits("Bearer "));
    assertFalse(token.fits(null));
  }

  @Test
  void aServiceUsesItsRuntimeDirectory() throws Exception {
    Path service = Files.createDirectory(folder.resolve("service"));
    environment.put("RUNTIME_DIRECTORY", service + File.pathSeparator + session);
    assertEquals(service, listening(8080).file(8080).orElseThrow().getParent());
  }

  @Test
  void fallsBackToTheTemporaryDirectory() throws Exception {
    environment.put("XDG_RUNTIME_DIR", folder.resolve("absent").toString());
    assertEquals(temporary, listening(8080).file(8080).orElseThrow().getParent());
    environment.clear();
    assertEquals(temporary, listening(8081).file(8081).orElseThrow().getParent());
  }

  @Test
  @NeedsPosix("file owners")
  void skipsAnotherUsersDirectory() throws Exception {
    assumeTrue(Files.getAttribute(session, "unix:uid").equals(0), "needs root");
    Files.setAttribute(session, "unix:uid", NOBODY);
    assertEquals(temporary, listening(8080).file(8080).orElseThrow().getParent());
    assertEquals(List.of(), in(session));
  }

  @Test
  void deletesTheLeftoversOfACrashAndKeepsOtherFiles() throws Exception {
    listening(8080);
    List<Path> crashed = in(session);
    listening(80);
    listening("127.0.0.2", 8080);
    List<Path> others = in(session).stream().filter(file -> !crashed.contains(file)).toList();
    listening(8080);
    assertThat(in(session)).hasSize(6).containsAll(others).doesNotContainAnyElementsOf(crashed);
  }

  @Test
  @NeedsPosix("symbolic links")
  void neverWritesThroughWhatIsPlantedAtTheNamesOfAnEarlierRun() throws Exception {
    environment.clear();
    OwnerToken earlier = listening(8080);
    List<Path> names = in(temporary);
    earlier.remove();
    Path target = Files.writeString(folder.resolve("target"), "kept");
    for (Path name : names) {
      Files.createSymbolicLink(name, target);
    }
    Path file = listening(8080).file(8080).orElseThrow();
    assertEquals("kept", Files.readString(target));
    assertThat(names).doesNotContain(file);
  }

  @Test
  void warnsIfNoDirectoryIsWritable() throws Exception {
    environment.clear();
    Files.delete(temporary);
    assertThat(Logged.during(() -> listening(8080))).contains("Cannot write the owner token");
  }

  @Test
  void isWrittenAgainAfterItWasDeleted() throws Exception {
    OwnerToken token = listening(8080);
    Files.delete(token.file(8080).orElseThrow());
    assertEquals(token.text(), Files.readString(token.file(8080).orElseThrow()).strip());
  }

  @Test
  @NeedsPosix("file owners")
  void anotherUserOfThisMachineCannotReadIt() throws Exception {
    assumeTrue(Files.getAttribute(session, "unix:uid").equals(0), "needs root");
    InstalledProgram.assume("setpriv");
    environment.clear();
    OwnerToken token =
        new OwnerToken(
            environment::get, Path.of(System.getProperty("java.io.tmpdir")), Optional.empty());
    token.listening("127.0.0.1", 8080, "http://127.0.0.1:8080");
    try {
      String file = token.file(8080).orElseThrow().toString();
      assertEquals(0, exit("test", "-e", file), "the folder can be looked into");
      assertFalse(exit("cat", file) == 0, "the token was read");
    } finally {
      token.remove();
    }
  }

  /** Runs a command as the user nobody. */
  private static int exit(String... command) throws Exception {
    String[] nobody = {"setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"};
    ProcessBuilder process =
        new ProcessBuilder(Stream.concat(Stream.of(nobody), Stream.of(command)).toList());
    return Processes.run(process, 20).exitCode();
  }
}
