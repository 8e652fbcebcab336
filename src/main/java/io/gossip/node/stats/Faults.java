package io.gossip.node.stats;

import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Errors that ought not to happen: each is counted, each kind is logged once, and the peer goes on.
 */
public final class Faults {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final int MOST_KINDS = 100;

  private final Set<String> logged = new HashSet<>();
  private final Counters counters;

  public Faults(Counters counters) {
    this.counters = counters;
  }

  /** Runs a step and swallows what it throws. */
  public void guard(String step, Runnable body) {
    try {
      body.run();
    } catch (RuntimeException e) {
      report(step, e);
    }
  }

  public void report(String step, Throwable error) {
    counters.add("errors." + step);
    if (logged.size() < MOST_KINDS && logged.add(step + error.getClass().getName())) {
      LOG.error("{} failed; further failures of this kind are counted but not logged", step, error);
    }
  }
}
