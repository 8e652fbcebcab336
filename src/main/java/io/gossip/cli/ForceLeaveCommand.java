package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip force-leave}: a failed member counts as one that has left. */
@Command(
    name = "force-leave",
    description =
        "Mark a failed member as left. A member that is still alive refutes this and"
            + " stays in the cluster.",
    mixinStandardHelpOptions = true)
final class ForceLeaveCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Parameters(paramLabel = "NAME", description = "Name of the member.")
  private String name;

  @Option(names = "--prune", description = "Also remove the member from the member list.")
  private boolean prune;

  @Override
  public Integer call() throws Exception {
    JsonObject body = new JsonObject().put("name", name).put("prune", prune);
    String words =
        Printable.of(name)
            + (prune ? " will be removed from the member list" : " will be marked as left")
            + " unless it is still alive";
    answer.print(agent.post(Operation.FORCE_LEAVE.route().path(), body), words);
    return 0;
  }
}
