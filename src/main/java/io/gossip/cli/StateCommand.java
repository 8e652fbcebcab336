package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.DurationText;
import io.gossip.config.input.JsonText;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip state}: reads and writes the state that a group shares. */
@Command(
    name = "state",
    description = {
      "Read and write shared state.",
      "Each peer writes its own keys, which are replicated to all other peers."
    },
    mixinStandardHelpOptions = true,
    subcommands = {
      StateCommand.Get.class,
      StateCommand.Set.class,
      StateCommand.Delete.class,
      StateCommand.ListAll.class
    })
final class StateCommand {
  /** {@code peer key value} of an entry. */
  private static String line(JsonObject entry) {
    String channel = entry.getString("channel");
    return Printable.of(
        entry.getString("peer")
            + "  "
            + entry.getString("key")
            + "  "
            + JsonFormat.text(entry.getValue("value"))
            + (channel == null ? "" : "  in " + channel)
            + (entry.getBoolean("stale", false) ? "  (stale)" : ""));
  }

  @Command(name = "get", description = "Print the value of a key.", mixinStandardHelpOptions = true)
  static final class Get implements Callable<Integer> {
    @Mixin private AgentApi agent;
    @Mixin private Answer answer;

    @Parameters(index = "0", paramLabel = "KEY", description = "Name of the key.")
    private String key;

    @Option(
        names = "--of",
        paramLabel = "PEER",
        description = "Peer that owns the key (default: the agent).")
    private String owner;

    @Override
    public Integer call() throws Exception {
      Map<String, String> parameters = new TreeMap<>(Map.of("key", key));
      if (owner != null) {
        parameters.put("peer", owner);
      }
      JsonObject entry = agent.get("state", parameters);
      answer.print(entry, Printable.of(Answer.json(entry.getValue("value"))));
      return 0;
    }
  }

  @Command(
      name = "set",
      description = "Set one of the agent's keys.",
      mixinStandardHelpOptions = true)
  static final class Set implements Callable<Integer> {
    @Mixin private AgentApi agent;
    @Mixin private Answer answer;

    @Parameters(index = "0", paramLabel = "KEY", description = "Name of the key, up to 255 bytes.")
    private String key;

    @Parameters(
        index = "1",
        paramLabel = "VALUE",
        description = "Value to store. A value that is not valid JSON is stored as a string.")
    private String value;

    @Option(names = "--text", description = "Store the value as a string even if it is valid JSON.")
    private boolean text;

    @Option(
        names = "--ttl",
        paramLabel = "DURATION",
        converter = DurationText.class,
        description =
            "Time to live, such as 30s. The key expires unless it is set again (default:"
                + " no expiry).")
    private Duration ttl;

    @Option(
        names = "--channel",
        paramLabel = "CHANNEL",
        description =
            "Make the key visible only to members of this channel (default: visible to all).")
    private String channel;

    @Override
    public Integer call() throws Exception {
      JsonObject body =
          new JsonObject()
              .put("key", key)
              .put("value", text ? value : JsonText.exactValueOrText(value));
      if (ttl != null) {
        body.put("ttlMillis", ttl.toMillis());
      }
      if (channel != null) {
        body.put("channel", channel);
      }
      JsonObject entry = agent.post(Operation.STATE_SET.route().path(), body);
      answer.print(entry, "set " + Printable.of(key));
      return 0;
    }
  }

  @Command(
      name = "delete",
      description = "Delete one of the agent's keys.",
      mixinStandardHelpOptions = true)
  static final class Delete implements Callable<Integer> {
    @Mixin private AgentApi agent;
    @Mixin private Answer answer;

    @Parameters(index = "0", paramLabel = "KEY", description = "Name of the key.")
    private String key;

    @Override
    public Integer call() throws Exception {
      JsonObject done =
          agent.post(Operation.STATE_DELETE.route().path(), new JsonObject().put("key", key));
      answer.print(done, "deleted " + Printable.of(key));
      return 0;
    }
  }

  @Command(
      name = "list",
      description = "List the keys of all peers.",
      mixinStandardHelpOptions = true)
  static final class ListAll implements Callable<Integer> {
    @Mixin private AgentApi agent;
    @Mixin private Answer answer;

    @Option(names = "--of", paramLabel = "PEER", description = "List only the keys of this peer.")
    private String owner;

    @Override
    public Integer call() throws Exception {
      JsonObject list = agent.get("state", owner == null ? Map.of() : Map.of("peer", owner));
      JsonArray entries = list.getJsonArray("entries", new JsonArray());
      String words =
          entries.stream()
              .map(entry -> line((JsonObject) entry))
              .collect(Collectors.joining(System.lineSeparator()));
      answer.print(list, entries.isEmpty() ? "no state" : words);
      return 0;
    }
  }
}
