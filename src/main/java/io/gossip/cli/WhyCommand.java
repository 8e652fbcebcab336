package io.gossip.cli;

import io.gossip.bus.OthersAnswer;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.MomentText;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip why}: what the agent's view of a member rests on. */
@Command(
    name = "why",
    description = "Explain a member's current state and the evidence for it.",
    mixinStandardHelpOptions = true)
final class WhyCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Mixin private Answer answer;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of a current or former member.")
  private String name;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = MomentText.class,
      description =
          "Explain the state at this time: an instant (2026-01-31T12:00:00Z), epoch milliseconds, or an age (10m).")
  private Long at;

  @Option(names = "--others", description = "Also ask up to five other members for their evidence.")
  private boolean others;

  @Override
  public Integer call() throws Exception {
    JsonObject why =
        agent.getOfMember(name, "why", at == null ? Map.of() : Map.of("at", Long.toString(at)));
    List<String> sentences =
        why.getJsonArray("sentences").stream()
            .map(String::valueOf)
            .collect(Collectors.toCollection(ArrayList::new));
    if (others) {
      JsonObject told = agent.getOfMember(name, "why/others", Map.of());
      why.put("others", told);
      sentences.addAll(OthersAnswer.ofJson(told).sentences());
    }
    answer.print(
        why,
        sentences.stream().map(Printable::of).collect(Collectors.joining(System.lineSeparator())));
    return 0;
  }
}
