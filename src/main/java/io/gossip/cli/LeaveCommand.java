package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gossip leave}: a running agent says goodbye to its group and keeps running. */
@Command(
    name = "leave",
    description = "Tell an agent to leave the cluster gracefully. The agent process keeps running.",
    mixinStandardHelpOptions = true)
final class LeaveCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Override
  public Integer call() throws Exception {
    answer.print(agent.post(Operation.LEAVE.route().path(), new JsonObject()), "left");
    return 0;
  }
}
