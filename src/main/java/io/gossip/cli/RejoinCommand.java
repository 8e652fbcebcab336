package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gossip rejoin}: takes a leave back. */
@Command(
    name = "rejoin",
    description = "Tell an agent to rejoin the cluster that it left.",
    mixinStandardHelpOptions = true)
final class RejoinCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Override
  public Integer call() throws Exception {
    answer.print(agent.post(Operation.REJOIN.route().path(), new JsonObject()), "rejoined");
    return 0;
  }
}
