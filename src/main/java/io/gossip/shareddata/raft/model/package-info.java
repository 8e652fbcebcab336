/** The values that all Raft packages share. Internal. */
package io.gossip.shareddata.raft.model;
