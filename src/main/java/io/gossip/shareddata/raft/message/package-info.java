/** The messages between nodes, their encoding and flow control. Internal. */
package io.gossip.shareddata.raft.message;
