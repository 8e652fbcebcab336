/**
 * The decisions of leader elections and singleton verticles. This package is internal.
 *
 * <p>A member runs one {@code Candidate} for each singleton, however many offers it has. The
 * candidate enters an {@code Election}, which can also be used alone.
 *
 * <p>With shared data, an election asks the member's one {@code MandateService}, which holds a
 * fenced lock for the leader. Without it, the election falls back to {@code LowestName}.
 */
@NullMarked
package io.gossip.services.singleton;

import org.jspecify.annotations.NullMarked;
