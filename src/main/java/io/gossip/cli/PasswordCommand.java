package io.gossip.cli;

import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.Payload;
import io.gossip.cli.common.Tty;
import io.gossip.cli.common.WrongUsage;
import io.gossip.config.SettingText;
import io.gossip.config.input.TextFile;
import io.gossip.member.internal.Printable;
import io.gossip.web.auth.PasswordHash;
import io.gossip.web.auth.Passwords;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip password}: a line for the file of those who may log in. */
@Command(
    name = "password",
    description = {
      "Add a user or change a password in the users file (--web-users of the agent).",
      "Prompts for the password or reads it from standard input. Without --users, prints the line NAME:HASH or NAME:HASH:ROLE and changes no file."
    },
    mixinStandardHelpOptions = true)
final class PasswordCommand implements Callable<Integer> {
  private static final int SHORTEST = 8;
  private static final List<String> ROLES = List.of("reader", "operator", "admin");

  @Mixin private Answer answer;

  @Parameters(index = "0", paramLabel = "NAME", description = "User name, without a colon.")
  private String name;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description =
          "Role: reader, operator or admin (default: the current role, or admin for a new user).")
  private @Nullable String role;

  @Option(
      names = "--users",
      paramLabel = "FILE",
      description = "Users file to update or create. Its owner and permissions are preserved.")
  private @Nullable String users;

  @Override
  public Integer call() throws Exception {
    if (!name.matches("[^\\s:#][^:\\p{Cntrl}]{0,127}")) {
      throw new WrongUsage("NAME must have 1 to 128 characters and no colon, was \"" + name + "\"");
    }
    if (role != null) {
      checkRole(role);
    }
    String password = password();
    if (password.length() < SHORTEST) {
      throw new CommandFailed("the password must have at least " + SHORTEST + " characters");
    }
    String hash = PasswordHash.of(password);
    if (users != null) {
      String assigned =
          TokenCommand.edit(SettingText.file(users), file -> Passwords.set(file, name, hash, role));
      answer.print(
          new JsonObject().put("name", name).put("role", assigned),
          "Password of " + Printable.of(name) + " set (role " + assigned + ")");
      return 0;
    }
    JsonObject json = new JsonObject().put("name", name).put("hash", hash);
    answer.print(
        role == null ? json : json.put("role", role),
        name + ":" + hash + (role == null ? "" : ":" + role));
    return 0;
  }

  /**
   * Refuses what is no role.
   *
   * @throws WrongUsage naming all that there are
   */
  static void checkRole(String role) {
    if (!ROLES.contains(role)) {
      throw new WrongUsage("--role must be one of " + String.join(", ", ROLES) + ", was " + role);
    }
  }

  private static String password() throws Exception {
    if (!Tty.typed()) {
      String text = TextFile.decode(Payload.standardInput()).replaceFirst("\\R$", "");
      if (text.lines().count() > 1) {
        throw new CommandFailed("the password must be one line");
      }
      return text;
    }
    String password = Tty.secret("Password: ");
    if (!password.equals(Tty.secret("Confirm password: "))) {
      throw new CommandFailed("the passwords do not match");
    }
    return password;
  }
}
