package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.DurationText;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gossip away}: announces a maintenance of the running agent, or ends it. */
@Command(
    name = "away",
    description =
        "Put an agent into maintenance mode. Until the period ends, its absence raises no alerts.",
    mixinStandardHelpOptions = true)
final class AwayCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Parameters(
      index = "0",
      paramLabel = "DURATION",
      converter = Until.class,
      description = "Length of the maintenance period, such as 2m, or off to end it.")
  private Duration duration;

  /** A duration, or {@code off} for none. */
  static final class Until implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return text.equals("off") ? Duration.ZERO : new DurationText().convert(text);
    }
  }

  @Override
  public Integer call() throws Exception {
    long millis = duration.toMillis();
    JsonObject done =
        agent.post(Operation.AWAY.route().path(), new JsonObject().put("durationMillis", millis));
    answer.print(
        done,
        millis == 0
            ? "maintenance mode disabled"
            : "maintenance mode enabled for " + DurationText.of(millis));
    return 0;
  }
}
