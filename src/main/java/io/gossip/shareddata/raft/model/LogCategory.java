package io.gossip.shareddata.raft.model;

/** The one logger of all Raft packages. Operators configure it by its released name. */
public final class LogCategory {
  public static final String RAFT = "io.gossip.integration.cluster.raft.Consensus";

  private LogCategory() {}
}
