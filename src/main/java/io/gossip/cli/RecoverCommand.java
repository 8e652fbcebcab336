package io.gossip.cli;

import io.gossip.bus.Recovery;
import io.gossip.bus.internal.Operation;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code gossip recover}: replaces a Raft group that has lost its quorum, or resolves a data
 * conflict.
 */
@Command(
    name = "recover",
    description = {
      "Recover maps, locks and counters after a quorum loss or a data conflict.",
      "Without --keep, continues from the most advanced reachable copy; the latest writes may be lost. Refused while a quorum or a data conflict exists.",
      "Make sure that the unreachable voters are stopped. If they are running behind a network partition, both sides accept writes and grant the same locks (split brain)."
    },
    mixinStandardHelpOptions = true)
final class RecoverCommand implements Callable<Integer> {
  @Mixin private AgentApi agent = new AgentApi();
  @Mixin private Answer answer = new Answer();

  @Option(
      names = "--keep",
      paramLabel = "ID",
      description =
          "ID of the data to keep, as shown by the health finding. Nodes with other data give it up, so save a snapshot of it first. Also lets a lone survivor recover despite expectNodes.")
  private @Nullable String keep;

  @Override
  public Integer call() throws Exception {
    RecoverRequest request = new RecoverRequest(Optional.ofNullable(keep));
    JsonObject reply = agent.post(Operation.RECOVER.route().path(), request.toJson());
    answer.print(reply, Printable.of(Recovery.ofJson(reply).message()));
    return 0;
  }
}
