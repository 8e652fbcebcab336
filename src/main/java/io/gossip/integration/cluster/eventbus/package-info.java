/** The node's peer, the other nodes, their consumers, and routing between them. Internal. */
package io.gossip.integration.cluster.eventbus;
