/**
 * The decisions of keyed services: who serves a key, how keys move, and which requests are retried.
 * {@code KeyedEndpoint} is the entry point. This package is internal.
 *
 * <p>Time is an argument and all output goes through {@code KeyedEffects}, so that a simulator can
 * run this package. May import {@code member}; never Vert.x, a clock, a thread or a logger.
 */
@NullMarked
package io.gossip.keyed;

import org.jspecify.annotations.NullMarked;
