package io.gossip.client;

import org.jspecify.annotations.NullMarked;

/**
 * Identifies an instance of a {@link KeyedService}.
 *
 * @param token the fencing token in an exclusive service, and otherwise 0. It is at least that of
 *     every earlier instance of the key, and higher than that of any on another member
 */
@NullMarked
public record ActiveKey(String key, long token) {}
