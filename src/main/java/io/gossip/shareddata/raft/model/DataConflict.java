package io.gossip.shareddata.raft.model;

import java.util.List;

/**
 * Sets of shared data that have met, and of which only an operator may choose one.
 *
 * @param dataSets at least two, sorted by ID
 */
public record DataConflict(List<DataSetStatus> dataSets) {
  /**
   * The data of one Raft group.
   *
   * @param id the data ID, with a suffix if another set of data has the same one
   * @param followed whether the reporting node uses it
   * @param serving whether its group has a quorum
   * @param size map entries and counters; -1 if no running node reports them
   * @param bytes the size of the map entries
   * @param lastWriteAt epoch milliseconds; 0 if unknown
   * @param nodes the voters of its group, and other nodes that hold a copy
   */
  public record DataSetStatus(
      String id,
      boolean followed,
      boolean durable,
      boolean serving,
      long size,
      long bytes,
      long lastWriteAt,
      List<String> nodes) {}
}
