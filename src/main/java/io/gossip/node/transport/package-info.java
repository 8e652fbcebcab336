/**
 * Internal. Connects a peer to UDP and TCP sockets, DNS and timers, and passes their inputs to it.
 *
 * <p>May import {@code node.stats}, the core, {@code wire}, {@code bus}, Vert.x core and slf4j;
 * never {@code node} itself. Logs under the category {@code io.gossip.node.GossipNode}.
 */
package io.gossip.node.transport;
