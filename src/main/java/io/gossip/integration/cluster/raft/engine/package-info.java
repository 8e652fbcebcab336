/** One MicroRaft replica, and the adaptations that it needs. Internal. */
package io.gossip.integration.cluster.raft.engine;
