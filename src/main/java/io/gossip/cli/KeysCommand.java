package io.gossip.cli;

import io.gossip.bus.internal.HttpRoute;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.Payload;
import io.gossip.cli.common.WrongUsage;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip keys}: changes or lists the keys of all members. */
@Command(
    name = "keys",
    description = {
      "Manage the encryption keys of all members.",
      "To rotate keys, install the new key, activate it with the use operation, and then"
          + " remove the old key. The use and remove operations are refused if they could lock a"
          + " member out."
    },
    mixinStandardHelpOptions = true)
final class KeysCommand implements Callable<Integer> {
  /** What can be done. */
  enum Operation {
    install,
    use,
    remove,
    list
  }

  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Parameters(
      index = "0",
      paramLabel = "OP",
      description = "Operation to perform: ${COMPLETION-CANDIDATES}.")
  private Operation operation;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "KEY",
      description =
          "Base64-encoded key, or - to read it from standard input and keep it out of the"
              + " process list.")
  private String key;

  @Option(names = "--force", description = "Run use or remove even if that could lock members out.")
  private boolean force;

  @Override
  public Integer call() throws Exception {
    JsonObject done =
        agent.post("keys/" + operation, body(), Duration.ofMillis(HttpRoute.MAX_WAIT_MILLIS));
    answer.print(done, words(done));
    int members = done.getInteger("members", 0);
    int obeyed = done.getInteger("obeyed", 0);
    if (obeyed < members || members == 0) {
      throw new CommandFailed(
          "the operation succeeded on only "
              + obeyed
              + " of "
              + members
              + " members"
              + errors(done));
    }
    return 0;
  }

  private JsonObject body() throws CommandFailed {
    if (operation == Operation.list) {
      if (key != null) {
        throw new WrongUsage("list does not accept a KEY");
      }
      return new JsonObject();
    }
    if (key == null) {
      throw new WrongUsage(operation + " requires a KEY");
    }
    String text =
        key.equals("-") ? new String(Payload.standardInput(), StandardCharsets.US_ASCII) : key;
    JsonObject body = new JsonObject().put("key", text.strip());
    return force ? body.put("force", true) : body;
  }

  private String words(JsonObject done) {
    String obeyed =
        done.getInteger("obeyed", 0)
            + " of "
            + done.getInteger("members", 0)
            + " members succeeded";
    JsonObject primary = done.getJsonObject("primary", new JsonObject());
    Stream<String> keys =
        done.getJsonObject("keys", new JsonObject()).stream()
            .map(each -> line(each.getKey(), each.getValue(), primary.getValue(each.getKey())));
    Stream<String> warnings =
        done.getJsonArray("warnings", new JsonArray()).stream()
            .map(warning -> "Before a rotation: " + Printable.of(warning.toString()));
    return Stream.of(keys.sorted(), Stream.of(obeyed), warnings)
        .flatMap(lines -> lines)
        .collect(Collectors.joining(System.lineSeparator()));
  }

  private static String line(String key, Object installed, Object active) {
    return Printable.of(key)
        + "  "
        + installed
        + " members"
        + (active == null ? "" : ", active on " + active);
  }

  private static String errors(JsonObject done) {
    return done.getJsonObject("errors", new JsonObject()).stream()
        .sorted(Map.Entry.comparingByKey())
        .map(each -> "; " + each.getKey() + ": " + each.getValue())
        .map(Printable::of)
        .collect(Collectors.joining());
  }
}
