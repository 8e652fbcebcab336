/**
 * Internal. Connects a peer to UDP and TCP sockets, DNS and timers, and passes their inputs to it.
 *
 * <p>Logs under the category {@code io.gossip.node.GossipNode}.
 */
package io.gossip.node.transport;
