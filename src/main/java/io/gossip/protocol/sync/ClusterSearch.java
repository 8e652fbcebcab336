package io.gossip.protocol.sync;

import io.gossip.protocol.context.SwimContext;
import io.gossip.protocol.table.Self;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Decides whether a peer that has started may still have a cluster to find. */
@NullMarked
public final class ClusterSearch {
  /** How long services wait for the search by default. */
  static final long WAIT_MILLIS = 30_000;

  private final SwimContext context;
  private final List<String> seeds;
  private final SeedOutcomes outcomes;
  private final PreviousCluster previous;

  ClusterSearch(
      SwimContext context, List<String> seeds, SeedOutcomes outcomes, PreviousCluster previous) {
    this.context = context;
    this.seeds = seeds;
    this.outcomes = outcomes;
    this.previous = previous;
  }

  /** The seeds for which this peer waits; none if it has found its cluster or has none to find. */
  public List<String> unanswered() {
    if (joined()) {
      return List.of();
    }
    List<String> silent =
        seeds.stream().filter(seed -> !outcomes.answered(seed, context.self().address())).toList();
    // New seeds that refuse connections say nothing about the cluster of the old ones.
    return silent.isEmpty() && previous.mayRun() ? seeds : silent;
  }

  private boolean joined() {
    Self self = context.self();
    return self.arrived() || (self.merged() && context.others() > 0);
  }
}
