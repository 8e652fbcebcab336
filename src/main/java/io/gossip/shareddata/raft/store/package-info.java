/** What a node stores about groups and replicas, and the order of its writes. Internal. */
package io.gossip.shareddata.raft.store;
