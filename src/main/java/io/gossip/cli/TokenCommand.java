package io.gossip.cli;

import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.TextRows;
import io.gossip.cli.common.WrongUsage;
import io.gossip.config.SettingText;
import io.gossip.config.input.TextFile;
import io.gossip.member.internal.Printable;
import io.gossip.web.auth.ApiToken;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip token}: manages the API tokens with which programs log in. */
@Command(
    name = "token",
    description = {
      "Create, list and revoke API tokens in the users file (--web-users of the agent).",
      "Changes take effect without a restart. The file keeps its owner and permissions."
    },
    mixinStandardHelpOptions = true,
    subcommands = {TokenCommand.Add.class, TokenCommand.ListAll.class, TokenCommand.Revoke.class})
final class TokenCommand {
  private static final int LONGEST_DAYS = 36_500;

  /** The option that names the users file, shared by all subcommands. */
  static final class Users {
    @Option(
        names = "--users",
        paramLabel = "FILE",
        defaultValue = "${env:GOSSIP_WEB_USERS}",
        description = "Users file. Can also be set with GOSSIP_WEB_USERS (default: users).")
    private @Nullable String file;

    Path path() {
      return SettingText.file(file == null ? "users" : file);
    }
  }

  /** An operation on the users file. Its failures are reported as usage errors. */
  interface Work<T> {
    T on(Path users) throws IOException;
  }

  static <T> T edit(Path users, Work<T> work) throws CommandFailed {
    try {
      return work.on(users);
    } catch (IllegalArgumentException e) {
      throw new CommandFailed(Printable.of(String.valueOf(e.getMessage())), e);
    } catch (IOException e) {
      throw new CommandFailed("cannot write " + users + ": " + TextFile.reason(users, e), e);
    }
  }

  @Command(
      name = "add",
      description =
          "Create a token and print it. Only its hash is stored, so it cannot be shown again.",
      mixinStandardHelpOptions = true)
  static final class Add implements Callable<Integer> {
    @Mixin private Users users;
    @Mixin private Answer answer;

    @Parameters(index = "0", paramLabel = "NAME", description = "Token name, without a colon.")
    private String name;

    @Option(
        names = "--role",
        paramLabel = "ROLE",
        defaultValue = "reader",
        description = "Role: reader, operator or admin (default: ${DEFAULT-VALUE}).")
    private String role;

    @Option(
        names = "--days",
        paramLabel = "N",
        defaultValue = "0",
        description = "Expire the token after N days (default: never).")
    private int days;

    @Override
    public Integer call() throws Exception {
      if (days < 0 || days > LONGEST_DAYS) {
        throw new WrongUsage("--days must be between 0 and " + LONGEST_DAYS + ", was " + days);
      }
      PasswordCommand.checkRole(role);
      String token =
          edit(users.path(), file -> ApiToken.add(file, name, role, days, Clock.systemUTC()));
      answer.print(new JsonObject().put("name", name).put("role", role).put("token", token), token);
      return 0;
    }
  }

  @Command(
      name = "list",
      description = "List the tokens with their roles, creation dates and expiry dates.",
      mixinStandardHelpOptions = true)
  static final class ListAll implements Callable<Integer> {
    @Mixin private Users users;
    @Mixin private Answer answer;

    @Override
    public Integer call() throws Exception {
      List<ApiToken> tokens = edit(users.path(), ApiToken::list);
      JsonArray all = new JsonArray();
      TextRows rows = new TextRows().add("NAME", "ROLE", "CREATED", "EXPIRES");
      for (ApiToken token : tokens) {
        String until = token.until() == null ? "" : token.until().toString();
        String made = token.made().toString();
        rows.add(Printable.of(token.name()), token.role(), made, until.isEmpty() ? "-" : until);
        JsonObject json =
            new JsonObject().put("name", token.name()).put("role", token.role()).put("made", made);
        all.add(until.isEmpty() ? json : json.put("until", until));
      }
      answer.print(new JsonObject().put("tokens", all), all.isEmpty() ? "none" : rows.text());
      return 0;
    }
  }

  @Command(
      name = "revoke",
      description = "Revoke a token by removing it from the users file.",
      mixinStandardHelpOptions = true)
  static final class Revoke implements Callable<Integer> {
    @Mixin private Users users;
    @Mixin private Answer answer;

    @Parameters(index = "0", paramLabel = "NAME", description = "Token name.")
    private String name;

    @Override
    public Integer call() throws Exception {
      edit(
          users.path(),
          file -> {
            ApiToken.revoke(file, name);
            return name;
          });
      answer.print(
          new JsonObject().put("revoked", name), "Token " + Printable.of(name) + " revoked");
      return 0;
    }
  }
}
