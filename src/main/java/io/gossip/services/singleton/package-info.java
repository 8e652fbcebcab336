/**
 * The decisions of leader elections and singleton verticles. This package is internal.
 *
 * <p>A member runs one {@code Candidate} for each singleton: create it with a {@code Host} and a
 * {@code Candidate.Service}, then call {@code start} and {@code admit}. Before the peer leaves,
 * call {@code suspend}. The candidate enters an {@code Election}, which can also be used alone.
 *
 * <p>An election asks for its mandate through {@code Host.ask}. On a cluster node, that call
 * reaches the node's one {@code MandateService}, which holds a fenced lock for the leader.
 * Elsewhere it is answered with {@code Answer.NOT_SERVED}, and the election falls back to {@code
 * LowestName}. Members and state entries arrive through {@code Host.follow}.
 *
 * <p>Time and all input and output go through these interfaces, so that a simulator can run this
 * package.
 */
@NullMarked
package io.gossip.services.singleton;

import org.jspecify.annotations.NullMarked;
