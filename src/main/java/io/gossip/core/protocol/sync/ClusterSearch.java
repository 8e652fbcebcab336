package io.gossip.core.protocol.sync;

import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Self;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Decides whether a peer that has started may still have a cluster to find. */
@NullMarked
public final class ClusterSearch {
  /** How long services wait for the search by default. */
  static final long WAIT_MILLIS = 30_000;

  /** A first lookup that takes longer counts as failed. */
  private static final long LOOKUP_MILLIS = 2_000;

  /** Members that start together refuse each other at first, and should not be ready apart. */
  private static final long TOGETHER_MILLIS = 5_000;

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
    if (seeds.isEmpty()) {
      context.self().endWait();
    }
  }

  /** The seeds for which this peer waits; none if it has found its cluster or has none to find. */
  public List<String> unanswered() {
    if (joined() && !outnumbered()) {
      return List.of();
    }
    List<String> silent =
        seeds.stream().filter(seed -> !outcomes.answered(seed, context.self().address())).toList();
    // New seeds that refuse connections say nothing about the cluster of the old ones.
    return silent.isEmpty() && previous.mayRun() ? seeds : silent;
  }

  /**
   * Whether this peer is the first of its seeds to run, as in an ordered start. It must be a seed
   * itself, because a mistyped seed also refuses connections or has no address.
   */
  public boolean first() {
    Self self = context.self();
    return !self.merged()
        && !self.ownSeed()
        && context.others() == 0
        && outcomes.onlyOwnRuns(self.address());
  }

  /** Called after every input. A peer that is {@link #first} stops waiting for the other seeds. */
  void update() {
    Self self = context.self();
    if (!self.waitOver()
        && (!self.youngerThan(context.now(), WAIT_MILLIS) || unanswered().isEmpty())) {
      self.endWait();
    }
    if (!self.startedAlone()
        && !self.merged()
        && !self.youngerThan(context.now(), TOGETHER_MILLIS)
        && first()) {
      self.startedAlone(self.waitOver());
    }
  }

  private boolean joined() {
    Self self = context.self();
    return self.arrived() || (self.merged() && context.others() > 0);
  }

  /**
   * Whether this peer has joined fewer members than its seeds may hide, and all of them are waiting
   * too. Two new members that reach only each other would otherwise repeat the counter values and
   * locks of their cluster.
   */
  public boolean outnumbered() {
    Self self = context.self();
    // Members that restart together are all waiting, but know that they are their cluster.
    if (self.waitOver() || !joined() || previous.foundAgain()) {
      return false;
    }
    // Another member may join this peer before it knows how many addresses its seeds have.
    return (outcomes.awaitsFirstLookup() && self.youngerThan(context.now(), LOOKUP_MILLIS))
        || outcomes.moreUnansweredThan(
            context.others(), self.address(), address -> context.members().at(address) != null);
  }
}
