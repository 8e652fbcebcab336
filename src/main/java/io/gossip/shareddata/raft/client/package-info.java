/** Sends this node's calls to the leader, and waits for locks. Internal. */
package io.gossip.shareddata.raft.client;
