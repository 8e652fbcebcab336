package io.gossip.cli;

import static io.gossip.FileModes.assertMode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class PasswordCommandTest {
  @Test
  void printsALineForTheFileOfUsers() {
    Console done = run("correct horse\n", "password", "ada");
    assertEquals(0, done.exit(), done.err());
    assertTrue(done.out().matches("ada:\\$pbkdf2\\$it=210000\\$\\S+\\$\\S+\\n"), done.out());
    JsonObject json = new JsonObject(run("correct horse", "password", "--json", "ada").out());
    assertEquals("ada", json.getString("name"));
    assertNotEquals(done.out().strip(), "ada:" + json.getString("hash"));
  }

  @Test
  void replacesAPasswordInTheUsersFileAndKeepsTheRole(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("users");
    String users = file.toString();
    run("correct horse", "password", "ada", "--role", "reader", "--users", users);
    assertMode("rw-------", file);
    Console.run("token", "add", "ci", "--users", users);
    String token = Files.readAllLines(file).get(1);

    Console changed = run("battery staple", "password", "ada", "--users", users);
    assertEquals("Password of ada set (role reader)\n", changed.out(), changed.err());
    List<String> lines = Files.readAllLines(file);
    String[] ada = lines.get(0).split(":", -1);
    assertTrue(fits("battery staple", ada[1]));
    assertEquals(List.of("ada:" + ada[1] + ":reader", token), lines);

    assertEquals(1, run("battery staple", "password", "ci", "--users", users).exit());
    assertEquals(lines, Files.readAllLines(file));
  }

  /** As the manual says: the line goes into a file, and the password is typed. */
  @Test
  @NeedsPosix("pseudoterminals")
  void onATerminalItIsAskedForTwiceAndNotShown(@TempDir Path folder) throws Exception {
    Path users = folder.resolve("users");
    try (PseudoTerminal terminal = PseudoTerminal.of("password", "ada", ">>", users.toString())) {
      terminal
          .await("Password: ")
          .type("correct horse\n")
          .await("Confirm password: ")
          .type("correct horse\n");
      assertEquals(0, terminal.exit(), terminal.seen());
      assertFalse(terminal.seen().contains("horse"), terminal.seen());
    }
    String[] line = Files.readString(users).strip().split(":", 2);
    assertEquals("ada", line[0]);
    assertTrue(fits("correct horse", line[1]), line[1]);
  }

  @Test
  @NeedsPosix("pseudoterminals")
  void twoThatDifferAreRefused() throws Exception {
    try (PseudoTerminal terminal = PseudoTerminal.of("password", "ada")) {
      terminal
          .await("Password: ")
          .type("correct horse\n")
          .await("Confirm password: ")
          .type("correct house\n");
      assertEquals(1, terminal.exit(), terminal.seen());
      assertTrue(terminal.seen().contains("the passwords do not match"), terminal.seen());
    }
  }

  @Test
  void moreThanOneLineIsNoPassword() {
    Console two = run("correct horse\ncorrect horse\n", "password", "ada");
    assertEquals(1, two.exit());
    assertEquals("gossip password: the password must be one line\n", two.err());
  }

  /** Reckoned from the line alone, by Java's own PBKDF2. */
  private static boolean fits(String password, String hash) throws Exception {
    String[] parts = hash.split("\\$");
    byte[] expected = Base64.getDecoder().decode(parts[4]);
    PBEKeySpec spec =
        new PBEKeySpec(
            password.toCharArray(),
            Base64.getDecoder().decode(parts[3]),
            Integer.parseInt(parts[2].substring("it=".length())),
            expected.length * 8);
    byte[] key =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(spec).getEncoded();
    return Arrays.equals(expected, key);
  }

  @Test
  void shortPasswordsAndNamesWithAColonAreRefused() {
    Console brief = run("secret\n", "password", "ada");
    assertEquals(1, brief.exit());
    assertEquals("gossip password: the password must have at least 8 characters\n", brief.err());
    assertEquals(2, run("correct horse", "password", "a:b").exit());
  }

  @Test
  void aUserWithoutAPasswordInTheEnvironmentIsWrongUsage() {
    Console done = Console.run("leave", "--user", "ada");
    assertEquals(2, done.exit());
    assertEquals("gossip leave: --user ada requires a password in GOSSIP_PASSWORD\n", done.err());
  }

  private static Console run(String input, String... args) {
    InputStream before = System.in;
    try {
      System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
      return Console.run(args);
    } finally {
      System.setIn(before);
    }
  }
}
