package io.gossip.cli;

import io.gossip.bus.internal.DecommissionRequest;
import io.gossip.bus.internal.HttpRoute;
import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gossip decommission}: removes a node from the Raft group. */
@Command(
    name = "decommission",
    description = {
      "Remove a node from the Raft group before shutting it down permanently.",
      "Acts on the node at --web. Other nodes take over its copy of the maps, locks and counters, and the copy in its data directory is deleted.",
      "The node keeps running, and can become a voter again after a restart.",
      "With NAME, removes that voter instead, which must have stopped. This needs a quorum. Without a spare node, three voters become one, and five become three."
    },
    mixinStandardHelpOptions = true)
final class DecommissionCommand implements Callable<Integer> {
  @Parameters(arity = "0..1", paramLabel = "NAME", description = "A stopped voter to remove.")
  private @Nullable String name;

  @Mixin private AgentApi agent = new AgentApi();
  @Mixin private Answer answer = new Answer();

  @Override
  public Integer call() throws Exception {
    HttpRoute route = Operation.DECOMMISSION.route();
    JsonObject reply =
        agent.post(
            route.path(),
            new DecommissionRequest(Optional.ofNullable(name)).toJson(),
            Duration.ofMillis(route.timeoutMillis()));
    answer.print(
        reply,
        name == null
            ? "The node is decommissioned and can be shut down."
            : name + " is no longer a voter.");
    return 0;
  }
}
