package io.gossip.web.auth;

import static io.gossip.FileModes.assertMode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NeedsPosix;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    OwnerToken token = new OwnerToken(environment::get, temporary);
    token.listening(port);
    return token;
  }

  private static List<Path> in(Path folder) throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  @Test
  void theFileIsOwnerOnlyAndDeletedOnShutdown() throws Exception {
    OwnerToken token = listening(8080);
    Path file = token.file().orElseThrow();
    assertEquals(session, file.getParent());
    assertEquals(token.text(), Files.readString(file).strip());
    assertMode("rw-------", file);
    token.remove();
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
    assertEquals(service, listening(8080).file().orElseThrow().getParent());
  }

  @Test
  void fallsBackToTheTemporaryDirectory() throws Exception {
    environment.put("XDG_RUNTIME_DIR", folder.resolve("absent").toString());
    assertEquals(temporary, listening(8080).file().orElseThrow().getParent());
    environment.clear();
    assertEquals(temporary, listening(8081).file().orElseThrow().getParent());
  }

  @Test
  @NeedsPosix("file owners")
  void skipsAnotherUsersDirectory() throws Exception {
    assumeTrue(Files.getAttribute(session, "unix:uid").equals(0), "needs root");
    Files.setAttribute(session, "unix:uid", NOBODY);
    assertEquals(temporary, listening(8080).file().orElseThrow().getParent());
    assertEquals(List.of(), in(session));
  }

  @Test
  void deletesTheLeftoversOfACrashAndKeepsOtherFiles() throws Exception {
    Path crashed = listening(8080).file().orElseThrow();
    Path other = listening(80).file().orElseThrow();
    Path file = listening(8080).file().orElseThrow();
    assertFalse(Files.exists(crashed));
    assertEquals(
        List.of(file, other).stream().sorted().toList(), in(session).stream().sorted().toList());
  }

  @Test
  void isWrittenAgainAfterItWasDeleted() throws Exception {
    OwnerToken token = listening(8080);
    Files.delete(token.file().orElseThrow());
    assertEquals(token.text(), Files.readString(token.file().orElseThrow()).strip());
  }

  @Test
  @NeedsPosix("file owners")
  void anotherUserOfThisMachineCannotReadIt() throws Exception {
    assumeTrue(Files.getAttribute(session, "unix:uid").equals(0), "needs root");
    InstalledProgram.assume("setpriv");
    environment.clear();
    OwnerToken token =
        new OwnerToken(environment::get, Path.of(System.getProperty("java.io.tmpdir")));
    token.listening(8080);
    try {
      String file = token.file().orElseThrow().toString();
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
