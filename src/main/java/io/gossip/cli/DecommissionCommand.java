package io.gossip.cli;

import io.gossip.bus.internal.HttpRoute;
import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gossip decommission}: removes a clustered Vert.x node from the Raft group. */
@Command(
    name = "decommission",
    description = {
      "Remove a clustered Vert.x node from the Raft group before shutting it down permanently.",
      "Acts on the node at --web. Other nodes take over its copy of the maps, locks and counters, and the copy in its data directory is deleted.",
      "The node keeps running, and can become a voter again after a restart."
    },
    mixinStandardHelpOptions = true)
final class DecommissionCommand implements Callable<Integer> {
  @Mixin private AgentApi agent = new AgentApi();
  @Mixin private Answer answer = new Answer();

  @Override
  public Integer call() throws Exception {
    HttpRoute route = Operation.DECOMMISSION.route();
    JsonObject reply =
        agent.post(route.path(), new JsonObject(), Duration.ofMillis(route.timeoutMillis()));
    answer.print(reply, "The node is decommissioned and can be shut down.");
    return 0;
  }
}
