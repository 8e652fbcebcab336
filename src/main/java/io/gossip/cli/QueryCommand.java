package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.Payload;
import io.gossip.cli.common.WrongUsage;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip query}: asks members something and shows what they answer. */
@Command(
    name = "query",
    description = "Send a query to the members and print their responses.",
    mixinStandardHelpOptions = true)
final class QueryCommand implements Callable<Integer> {
  /** An HTTP connection that says nothing for a minute is cut. */
  private static final Duration LONGEST = Duration.ofSeconds(50);

  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the query.")
  private String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PAYLOAD",
      description = "Payload of the query, or - to read it from standard input.")
  private String payload;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = "Time to wait for responses, up to 50s (default: depends on the cluster size).")
  private Duration timeout;

  @Option(
      names = "--node",
      paramLabel = "NAME",
      description = "Query only the member with this name. Can be repeated.")
  private List<String> nodes = List.of();

  @Option(
      names = "--tag",
      paramLabel = "K=REGEX",
      description = "Query only members whose tag K matches REGEX. Can be repeated.")
  private Map<String, String> tags = Map.of();

  @Option(names = "--no-ack", description = "Do not request acknowledgements.")
  private boolean noAcks;

  @Override
  public Integer call() throws Exception {
    if (timeout != null && (timeout.isZero() || timeout.compareTo(LONGEST) > 0)) {
      throw new WrongUsage(
          "--timeout must be between 1ms and 50s, was " + DurationText.of(timeout.toMillis()));
    }
    Duration work = timeout == null ? Duration.ofSeconds(20) : timeout;
    JsonObject done = agent.post(Operation.QUERY.route().path(), body(), work);
    answer.print(done, words(done));
    return 0;
  }

  private JsonObject body() throws CommandFailed {
    JsonObject body = new JsonObject().put("name", name).put("payload", Payload.encode(payload));
    JsonObject filters = new JsonObject();
    if (!nodes.isEmpty()) {
      filters.put("nodes", new JsonArray(nodes));
    }
    if (!tags.isEmpty()) {
      filters.put("tags", new JsonObject(new TreeMap<>(tags)));
    }
    if (!filters.isEmpty()) {
      body.put("filters", filters);
    }
    if (timeout != null) {
      body.put("timeoutMillis", timeout.toMillis());
    }
    return noAcks ? body.put("acknowledge", false) : body;
  }

  private String words(JsonObject done) {
    List<String> lines = new ArrayList<>();
    JsonArray acks = done.getJsonArray("acks", new JsonArray());
    acks.forEach(from -> lines.add("ack from " + Printable.of(from.toString())));
    JsonArray responses = done.getJsonArray("responses", new JsonArray());
    for (int i = 0; i < responses.size(); i++) {
      JsonObject response = responses.getJsonObject(i);
      String from = Printable.of(response.getString("from"));
      lines.add(from + ": " + Payload.decode(response.getString("payload", "")));
    }
    lines.add(
        (noAcks ? "" : counted(acks.size(), "ack") + ", ") + counted(responses.size(), "response"));
    return String.join(System.lineSeparator(), lines);
  }

  private static String counted(int count, String what) {
    return count + " " + what + (count == 1 ? "" : "s");
  }
}
