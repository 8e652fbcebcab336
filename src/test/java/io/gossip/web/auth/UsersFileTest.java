package io.gossip.web.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersFileTest {
  private static final String HASH = PasswordHash.of("secret", 10_000);

  @TempDir Path folder;

  @Test
  void usersAreReadCommentsAndEmptyLinesAreNot() throws Exception {
    assertEquals(
        Map.of("ada", HASH, "Grace Hopper", HASH),
        read("# who may act", "", "ada:" + HASH, "  Grace Hopper:" + HASH + "  "));
  }

  @Test
  void aBrokenFileIsNamedWithItsLineAndRuleButNotItsContent() throws Exception {
    for (String line :
        List.of(
            "ada",
            "ada:secret",
            "ada:$pbkdf2$it=1$AAAA$AAAA",
            "ada:$pbkdf2$it=99999999$AAAA$AAAA",
            "ada:$none$$secret",
            ":" + HASH,
            "ada:" + HASH + "$x",
            "a".repeat(200) + ":" + HASH)) {
      String message = refusal("grace:" + HASH, line);
      assertTrue(message.startsWith("users: the file "), message);
      assertTrue(message.contains("NAME:HASH:ROLE, but line 2 is invalid"), message);
      assertFalse(message.contains("secret"), message);
    }
  }

  @Test
  void appendedLineReplacesThePasswordAndKeepsTheRole() throws Exception {
    String changed = PasswordHash.of("changed", 10_000);
    Path file =
        Files.write(folder.resolve("users"), List.of("ada:" + HASH + ":reader", "ada:" + changed));
    assertEquals(
        Map.of("ada", new UsersFile.Entry(changed, Role.READER)), new UsersFile(file).read());
  }

  @Test
  void invalidLineDisablesOnlyItsOwnUser() throws Exception {
    Path file =
        Files.write(folder.resolve("users"), List.of("ada:" + HASH, "bob:" + HASH, "ada:typo"));
    assertEquals(Set.of("bob"), new UsersFile(file).contents().users().keySet());
  }

  @Test
  void tokenCanBeAddedAfterTheLastOneWasRevoked() throws Exception {
    Path file = folder.resolve("users");
    ApiToken.add(file, "ci", "reader", 0, Clock.systemUTC());
    ApiToken.revoke(file, "ci");
    ApiToken.add(file, "ci", "admin", 0, Clock.systemUTC());
    assertEquals(List.of("admin"), ApiToken.list(file).stream().map(ApiToken::role).toList());
  }

  @Test
  void isReadAgainWhenItHasChangedAndWhenItMayHave() throws Exception {
    Path path = folder.resolve("users");
    FileTime longAgo = FileTime.from(Instant.now().minusSeconds(60));
    Files.write(path, List.of("ada:" + HASH));
    UsersFile file = new UsersFile(path);
    assertNotSame(file.read(), file.read(), "written a moment ago, and perhaps again since");
    Files.setLastModifiedTime(path, longAgo);
    Map<String, UsersFile.Entry> users = file.read();
    assertSame(users, file.read());
    Files.write(path, List.of("bob:" + HASH));
    assertEquals(Set.of("bob"), file.read().keySet());
    Files.delete(path);
    assertThrows(IllegalArgumentException.class, file::read);
  }

  @Test
  void aLineSaysWhatSomebodyMayDoAndOneOfOldIsAnAdmins() throws Exception {
    Path file = folder.resolve("roles");
    Files.write(
        file, List.of("old:" + HASH, "ada:" + HASH + ":operator", "sso:-:reader", "x:-:admin"));
    Map<String, UsersFile.Entry> users = new UsersFile(file).read();
    assertEquals(Role.ADMIN, users.get("old").role());
    assertEquals(Role.OPERATOR, users.get("ada").role());
    assertEquals(Role.READER, users.get("sso").role());
    assertEquals(Role.ADMIN, users.get("x").role());
    assertTrue(
        refusal("ada:" + HASH + ":root")
            .endsWith("reader, operator, admin, but line 1 has an unknown role"));
    assertTrue(refusal("ada:" + HASH + ":admin:x").contains("line 1 is invalid"));
  }

  @Test
  void everyEditorsFileIsRead() throws Exception {
    Path file = folder.resolve("windows");
    String text = "\ufeffada:" + HASH + "\r\ngrace:" + HASH + "\r\n";
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.writeString(file, text, charset);
      assertEquals(Map.of("ada", HASH, "grace", HASH), hashes(new UsersFile(file)));
    }
    Files.write(file, new byte[] {'b', (byte) 0xe4, 'r'});
    String message =
        assertThrows(IllegalArgumentException.class, () -> new UsersFile(file).read()).getMessage();
    assertTrue(message.startsWith("users: " + file + " is not valid UTF-8"), message);
  }

  @Test
  void aFileThatIsNotThereOrFarTooLargeIsNamed() throws Exception {
    Path none = folder.resolve("none");
    String message =
        assertThrows(IllegalArgumentException.class, () -> new UsersFile(none).read()).getMessage();
    assertTrue(message.startsWith("users: cannot read " + none), message);
    assertTrue(refusal("#".repeat(1 << 21)).endsWith("must have at most 1048576 bytes"));
  }

  @Test
  @Slow
  void aHashFitsItsPasswordAndIsNeverTheSameTwice() {
    assertTrue(PasswordHash.fits(HASH, "secret"));
    assertFalse(PasswordHash.fits(HASH, "Secret"));
    assertNotEquals(HASH, PasswordHash.of("secret", 10_000));
    assertTrue(PasswordHash.of("secret").startsWith("$pbkdf2$it=210000$"));
  }

  private String refusal(String... lines) {
    return assertThrows(IllegalArgumentException.class, () -> read(lines)).getMessage();
  }

  private Map<String, String> read(String... lines) throws Exception {
    return hashes(new UsersFile(Files.write(folder.resolve("users"), List.of(lines))));
  }

  private static Map<String, String> hashes(UsersFile file) {
    return file.read().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, user -> user.getValue().hash()));
  }
}
