/** The maps, locks and counters that the log produces. Internal. */
package io.gossip.shareddata.raft.data;
