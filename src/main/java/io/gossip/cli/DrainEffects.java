package io.gossip.cli;

import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.CommandFailed;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Describes what a maintenance window does to the keyed services of an agent. */
@NullMarked
final class DrainEffects {
  private static final String UNKNOWN = "warning: cannot determine which keyed services move: ";

  private DrainEffects() {}

  /** Returns the lines to print. A failure is one of them, as it must not prevent maintenance. */
  static List<String> of(AgentApi agent) throws InterruptedException {
    JsonObject services;
    try {
      services = agent.get("services", Map.of());
    } catch (CommandFailed e) {
      return List.of(UNKNOWN + e.getMessage());
    }
    JsonObject drain = services.getJsonObject("drain");
    if (drain == null) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    names(drain, "moving")
        .ifPresent(names -> lines.add("keyed services that move to other members: " + names));
    names(drain, "unserved")
        .ifPresent(
            names ->
                lines.add(
                    "warning: this member is the last server of "
                        + names
                        + "; requests fail until another server starts or you run 'gossip away"
                        + " off'"));
    return Collections.unmodifiableList(lines);
  }

  private static Optional<String> names(JsonObject parent, String field) {
    JsonObject list = parent.getJsonObject(field);
    if (list.getInteger("total") == 0) {
      return Optional.empty();
    }
    List<String> names =
        list.getJsonArray("items").stream().map(name -> Printable.of(name.toString())).toList();
    int more = list.getInteger("total") - names.size();
    return Optional.of(String.join(", ", names) + (more > 0 ? " and " + more + " more" : ""));
  }
}
