package io.gossip.cli.sim;

import io.gossip.cli.common.Answer;
import io.gossip.cli.common.SimulatedHeap;
import io.gossip.sim.Outcome;
import io.gossip.sim.Scenario;
import io.gossip.sim.ScenarioRun;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code gossip simulate}: a whole group on virtual time. */
@Command(
    name = "simulate",
    description = {
      "Simulate a cluster and inject faults. The simulator runs the real protocol code in"
          + " virtual time, without sockets. The same seed produces identical results. In a"
          + " fault option, N is a count or a percentage, such as 10 or 5%%, and each peer has"
          + " at most one fault. Faults start 10 s after the cluster has formed; append @TIME"
          + " to change this, as in --kill 10@30s."
    },
    mixinStandardHelpOptions = true)
public final class SimulateCommand implements Callable<Integer> {
  @Spec private CommandSpec command;
  @Mixin private ScenarioFlags flags;
  @Mixin private Answer answer;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Random seed (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Write a self-contained HTML report with charts to this file.")
  private Path html;

  @Option(
      names = "--progress",
      description = "Report progress even if the output is not a terminal.")
  private boolean progress;

  @Override
  public Integer call() throws Exception {
    JsonObject document = flags.document();
    Scenario scenario = ScenarioJson.decode(document, flags.source());
    SimulatedHeap.check("a cluster of " + scenario.peers(), scenario.peers());
    if (html != null) {
      ReportPage.mustBeWritable(html);
    }
    PrintWriter err = command.commandLine().getErr();
    SimStopwatch watch = new SimStopwatch();
    Outcome outcome = run(scenario, err);
    err.println(watch.words(scenario));
    err.flush();
    JsonObject figures = OutcomeJson.encode(outcome, document);
    answer.print(figures, OutcomeTable.of(outcome).text());
    if (html != null) {
      new ReportPage(outcome, figures, repeat()).write(html);
    }
    return 0;
  }

  private Outcome run(Scenario scenario, PrintWriter err) {
    SimProgress shown = new SimProgress(err, scenario.runMillis(), progress);
    shown.begin(scenario.peers());
    try {
      return new ScenarioRun(scenario, seed).run(shown);
    } finally {
      shown.end();
    }
  }

  private String repeat() {
    return RepeatingCommand.of(command.commandLine().getParseResult().originalArgs(), seed);
  }
}
