package io.gossip.cli;

import io.gossip.bus.Recovery;
import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.member.Printable;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gossip recover}: replaces a Raft group that has lost its quorum. */
@Command(
    name = "recover",
    description = {
      "Recover maps, locks and counters after their Raft quorum was lost.",
      "Continues from the most advanced reachable copy; the latest writes may be lost. Refused while a quorum exists.",
      "Make sure that the unreachable voters are stopped. If they are running behind a network partition, both sides accept writes and grant the same locks (split brain)."
    },
    mixinStandardHelpOptions = true)
final class RecoverCommand implements Callable<Integer> {
  @Mixin private AgentApi agent = new AgentApi();
  @Mixin private Answer answer = new Answer();

  @Override
  public Integer call() throws Exception {
    JsonObject reply = agent.post(Operation.RECOVER.route().path(), new JsonObject());
    answer.print(reply, Printable.of(Recovery.ofJson(reply).message()));
    return 0;
  }
}
