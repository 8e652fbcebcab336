/**
 * Connects the protocol handlers and routes each input to one of them.
 *
 * <p>{@link Rules} creates the handlers and routes timers. {@link PacketDelivery} routes the
 * messages of a datagram, {@link StreamServer} the requests on inbound connections, and {@link
 * StreamClient} the results of outbound connections.
 *
 * <p>This package is internal. It may import {@code member}, {@code message} and the value types
 * and interfaces of {@code protocol}, and the subpackages {@code detection}, {@code sync}, {@code
 * broadcast}, {@code membership}, {@code context}, {@code queue} and {@code table}.
 */
package io.gossip.protocol.dispatch;
