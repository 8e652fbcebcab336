package io.gossip.bench.scale;

import io.gossip.bench.Comparison;
import java.util.List;
import picocli.CommandLine.Command;

/** Compares simulated clusters of several sizes. Each round is a seed. */
@Command(
    name = "scale",
    description = "Simulates updates, crashes and the loss of a zone in large clusters.")
public final class ScaleBench extends Comparison {
  /** A larger cluster takes minutes, and runs with one seed. */
  private static final int MAX_REPEATED = 100;

  ScaleBench() {
    super(3, "100", "1000", "3000", "10000");
  }

  @Override
  protected boolean takesBaseline() {
    return false;
  }

  @Override
  protected void measure(List<String> selected) {
    // Static data must not count towards the heap of the first cluster.
    new ScaleRun(0, (row, sample) -> {}).run(10);
    for (String size : selected) {
      int members = Integer.parseInt(size);
      run(
          List.of(size),
          members <= MAX_REPEATED ? rounds() : 1,
          trial -> new ScaleRun(trial.round, trial::add).run(members));
    }
  }
}
