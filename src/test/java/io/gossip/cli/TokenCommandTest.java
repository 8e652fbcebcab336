package io.gossip.cli;

import static io.gossip.FileModes.assertMode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** API tokens are created, listed and revoked, and the commands use them. */
@Timeout(60)
class TokenCommandTest {
  @TempDir private Path folder;

  private Console run(String... args) {
    String[] all = new String[args.length + 3];
    all[0] = "token";
    System.arraycopy(args, 0, all, 1, args.length);
    all[args.length + 1] = "--users";
    all[args.length + 2] = folder.resolve("users").toString();
    return Console.run(all);
  }

  @Test
  void aTokenIsShownOnceAndItsHashIsKept() throws Exception {
    Console added = run("add", "ci");
    assertEquals(0, added.exit(), added.err());
    assertTrue(added.out().matches("gossip_[\\w-]{43}\\R"), added.out());
    Path users = folder.resolve("users");
    assertFalse(Files.readString(users).contains(added.out().strip().substring(7)));
    assertMode("rw-------", users);
    assertEquals(0, run("add", "prom", "--role", "operator", "--days", "30").exit());
    JsonObject list = new JsonObject(run("list", "--json").out());
    assertEquals("ci", list.getJsonArray("tokens").getJsonObject(0).getString("name"));
    assertEquals("operator", list.getJsonArray("tokens").getJsonObject(1).getString("role"));
    assertTrue(
        run("list").out().matches("(?s)NAME +ROLE +CREATED +EXPIRES\\R.*"), run("list").out());
    assertEquals("Token ci revoked\n", run("revoke", "ci").out());
    assertFalse(run("list").out().contains("ci"));
  }

  @Test
  void theOtherLinesOfTheFileArePreserved() throws Exception {
    Path users = folder.resolve("users");
    String people = "# people\n\nsso:-:admin\n";
    Files.writeString(users, people);
    run("add", "ci");
    run("revoke", "ci");
    assertEquals(people, Files.readString(users));
  }

  @Test
  void invalidArgumentsAreNamed() {
    assertEquals(
        "gossip token add: --role must be one of reader, operator, admin, was root\n",
        run("add", "ci", "--role", "root").err());
    assertEquals(
        "gossip token add: --days must be between 0 and 36500, was -1\n",
        run("add", "ci", "--days", "-1").err());
    run("add", "ci");
    Path users = folder.resolve("users");
    assertTrue(
        run("add", "ci")
            .err()
            .endsWith(
                users + " already has an entry named ci; revoke it or choose another name\n"));
    assertTrue(run("revoke", "bob").err().endsWith(users + " has no token named bob\n"));
  }

  /** As the agent does, which reads the same variable. */
  @Test
  void expandsTheHomeDirectoryWithoutAShell() {
    String home = System.setProperty("user.home", folder.toString());
    try {
      Console added = Console.run("token", "add", "ci", "--users", "~/users");
      assertEquals(0, added.exit(), added.err());
      assertTrue(Files.exists(folder.resolve("users")));
      String keys = Console.run("members", "--peer", "127.0.0.1:1", "--keyring", "~/keys").err();
      assertTrue(keys.contains(folder.resolve("keys").toString()), keys);
      String config = Console.run("agent", "--config", "~/agent.json").err();
      assertTrue(config.contains(folder.resolve("agent.json").toString()), config);
      String token = Console.run("leave", "--web", "127.0.0.1:1", "--token-file", "~/token").err();
      assertTrue(token.contains(folder.resolve("token").toString()), token);
    } finally {
      System.setProperty("user.home", home);
    }
  }

  @Test
  void theCommandsReadATokenFromAFile() throws Exception {
    Path token = Files.writeString(folder.resolve("token"), run("add", "ci").out());
    Vertx vertx = Vertx.vertx();
    try {
      WebVerticle verticle =
          new WebVerticle(
              new WebOptions()
                  .setPort(0)
                  .setActions("off")
                  .setReading("login")
                  .setUsers(folder.resolve("users").toString()));
      vertx.deployVerticle(verticle).await(20, TimeUnit.SECONDS);
      String web = "127.0.0.1:" + verticle.actualPort();
      Path wrong = Files.writeString(folder.resolve("wrong"), "wrong");
      assertEquals(
          "gossip rtt: Login required. (authenticate with --user NAME and GOSSIP_PASSWORD, or with --token-file)\n",
          Console.run("rtt", "a", "b", "--web", web, "--token-file", wrong.toString()).err());
      assertEquals(
          "gossip rtt: The peer is not started: no handler is registered for gossip.rtt in this Vert.x instance.\n",
          Console.run("rtt", "a", "b", "--web", web, "--token-file", token.toString()).err());
    } finally {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }
}
