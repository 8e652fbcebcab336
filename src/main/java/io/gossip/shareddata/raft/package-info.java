/**
 * The replicated maps, locks and counters. {@code Consensus} connects the parts, and {@code rules}
 * makes the decisions about groups and replicas. The Raft engine is MicroRaft.
 *
 * <p>All of it runs on one thread and gets time, messages and randomness from a {@code Host}, so
 * that a simulator can run it.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.shareddata.raft;
