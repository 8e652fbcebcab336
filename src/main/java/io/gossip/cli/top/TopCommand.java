package io.gossip.cli.top;

import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.WrongUsage;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code gossip top}: the group as a running agent sees it, on the whole screen. */
@Command(
    name = "top",
    description = {
      "Show a live, full-screen view of an agent's cluster.",
      "Keys: q quits, s changes the sort column, / sets a filter, Esc clears it.",
      "With --once, or without a terminal, prints one snapshot."
    },
    mixinStandardHelpOptions = true)
public final class TopCommand implements Callable<Integer> {
  @Mixin private AgentApi agent;
  @Spec private CommandSpec command;

  @Option(names = "--once", description = "Print one snapshot and exit.")
  private boolean once;

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      defaultValue = "1s",
      converter = DurationText.class,
      description = "Refresh interval (default: ${DEFAULT-VALUE}).")
  private Duration interval;

  @Option(
      names = "--sort",
      defaultValue = "state",
      description = "Initial sort column: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private TopView.Sort sort;

  @Option(
      names = "--filter",
      paramLabel = "TEXT",
      defaultValue = "",
      description = "Show only members whose name, state, address or tags contain TEXT.")
  private String filter;

  @Override
  public Integer call() throws Exception {
    if (interval.toMillis() < 100 || interval.toMillis() > 3_600_000) {
      throw new WrongUsage(
          "--interval must be between 100ms and 1h, was " + interval.toMillis() + "ms");
    }
    TopView view = TopView.start(sort, filter);
    try (TopSource source = new TopSource(agent)) {
      TopShot first = source.ask();
      if (once || !TopScreen.possible()) {
        print(first, view);
        return 0;
      }
      source.follow(interval.toMillis());
      try (TopScreen screen = TopScreen.open()) {
        screen.show(source, view);
      }
    }
    return 0;
  }

  private void print(TopShot shot, TopView view) {
    PrintWriter out = command.commandLine().getOut();
    TopFrame.whole(shot, view).forEach(line -> out.println(line.stripTrailing()));
    out.flush();
  }
}
