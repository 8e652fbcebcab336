package io.gossip.shareddata.raft.data;

/**
 * Data that was built for a replica, which takes it over.
 *
 * @param index the last log entry that it contains
 */
public record BuiltData(DataStateMachine state, long index) {}
