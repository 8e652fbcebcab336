/**
 * Connects the protocol handlers and routes each input to one of them.
 *
 * <p>{@link Rules} creates the handlers and routes timers. {@link PacketDelivery} routes the
 * messages of a datagram, {@link StreamServer} the requests on inbound connections, and {@link
 * StreamClient} the results of outbound connections.
 *
 * <p>This package is internal.
 */
package io.gossip.core.protocol.dispatch;
