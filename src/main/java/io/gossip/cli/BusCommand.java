package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.TextRows;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gossip bus}: lists the consumers of a clustered event bus. */
@Command(
    name = "bus",
    description = {
      "List the event bus consumers in the cluster. Shows the Vert.x nodes that consume"
          + " each address, with the handler count if a node has more than one."
    },
    mixinStandardHelpOptions = true)
final class BusCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ADDRESS",
      description = "Show only this address (default: all addresses).")
  private @Nullable String address;

  @Override
  public Integer call() throws Exception {
    JsonObject all =
        agent.get(
            Operation.CONSUMERS.route().path(),
            address == null ? Map.of() : Map.of("address", address));
    TextRows rows = new TextRows().add("ADDRESS", "CONSUMED BY");
    for (Object each : all.getJsonArray("addresses")) {
      JsonObject row = (JsonObject) each;
      rows.add(Printable.of(row.getString("address")), nodes(row.getJsonObject("nodes")));
    }
    answer.print(all, all.getJsonArray("addresses").isEmpty() ? "no consumers" : rows.text());
    return 0;
  }

  private static String nodes(JsonObject handlers) {
    return handlers.stream()
        .map(
            node ->
                Printable.of(node.getKey())
                    + (node.getValue().equals(1) ? "" : " (" + node.getValue() + ")"))
        .collect(Collectors.joining(", "));
  }
}
