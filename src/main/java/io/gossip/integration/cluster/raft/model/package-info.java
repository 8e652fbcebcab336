/** The values that all Raft packages share. Internal. */
package io.gossip.integration.cluster.raft.model;
