/**
 * What Serf says inside memberlist's user messages, push/pulls and acks, as plain records without
 * their bytes (serf). Lamport times are unsigned numbers of 64 bits in a {@code long}: compare them
 * with {@link java.lang.Long#compareUnsigned}.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.core.message.serf;
