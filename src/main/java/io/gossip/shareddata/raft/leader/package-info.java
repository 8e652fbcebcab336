/** The leader's duties, and the presence of nodes on which they depend. Internal. */
package io.gossip.shareddata.raft.leader;
