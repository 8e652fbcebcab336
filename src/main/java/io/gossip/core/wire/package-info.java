/**
 * Bytes to messages and back: memberlist's packets and streams, byte for byte as the manual has
 * them (pages memberlist and serf), and what our own peers say to each other beside it (wire §3).
 *
 * <p>Whatever comes in, only {@link DecodeException} comes out, and nothing is allocated for a
 * length that was not checked. All bounds stand in {@link WireLimits}.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.core.wire;
