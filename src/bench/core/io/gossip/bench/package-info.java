/**
 * The bench of real sockets behind {@code bench.sh bench}: how fast a group forms, how soon a death
 * or other news is known to all, what pauses, restarts and idleness cost. The scenarios drive any
 * library that implements {@link io.gossip.bench.PeerKind}.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.bench;
