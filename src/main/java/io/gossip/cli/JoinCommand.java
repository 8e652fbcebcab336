package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.WrongUsage;
import io.gossip.member.HostAndPort;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gossip join}: sends a running agent to members of a group. */
@Command(
    name = "join",
    description = "Tell an agent to join a cluster.",
    mixinStandardHelpOptions = true)
final class JoinCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Parameters(
      arity = "1..*",
      paramLabel = "HOST[:PORT]",
      description = "Addresses of one or more existing members (default port: 7946).")
  private List<String> addresses;

  @Override
  public Integer call() throws Exception {
    List<String> wanted =
        addresses.stream().flatMap(text -> HostAndPort.split(text).stream()).toList();
    wanted.forEach(JoinCommand::check);
    JsonObject done =
        agent.post(Operation.JOIN.route().path(), new JsonObject().put("addresses", wanted));
    answer.print(done, words(done));
    if (done.getInteger("joined", 0) == 0) {
      throw new CommandFailed("cannot join the cluster through " + String.join(", ", addresses));
    }
    return 0;
  }

  private static void check(String address) {
    try {
      HostAndPort.parseMember(address, 0);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage("HOST[:PORT]: " + e.getMessage());
    }
  }

  private static String words(JsonObject done) {
    return done.getJsonArray("results", new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .map(JoinCommand::line)
        .collect(Collectors.joining(System.lineSeparator()));
  }

  private static String line(JsonObject result) {
    boolean ok = result.getBoolean("ok", false);
    String failure = result.getString("error", "unknown error");
    return result.getString("address") + (ok ? " joined" : " failed: " + failure);
  }
}
