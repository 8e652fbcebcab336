/** One MicroRaft replica, and the adaptations that it needs. Internal. */
package io.gossip.shareddata.raft.engine;
