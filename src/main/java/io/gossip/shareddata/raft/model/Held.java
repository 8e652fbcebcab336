package io.gossip.shareddata.raft.model;

/**
 * A lock that this node holds.
 *
 * @param life in which it was requested
 * @param number of the request
 * @param fence the fencing token, higher than that of every earlier holder
 */
public record Held(String name, long life, long number, long fence) {}
