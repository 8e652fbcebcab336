package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.Payload;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip event}: tells all members something. */
@Command(
    name = "event",
    description = "Broadcast a user event to all members.",
    mixinStandardHelpOptions = true)
final class EventCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the event.")
  private String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PAYLOAD",
      description = "Payload of the event, or - to read it from standard input.")
  private String payload;

  @Option(
      names = "--coalesce",
      description = "Allow receivers to deliver only the latest event with this name.")
  private boolean coalesce;

  @Override
  public Integer call() throws Exception {
    JsonObject body =
        new JsonObject()
            .put("name", name)
            .put("payload", Payload.encode(payload))
            .put("coalesce", coalesce);
    answer.print(
        agent.post(Operation.EVENTS_SEND.route().path(), body), "sent " + Printable.of(name));
    return 0;
  }
}
