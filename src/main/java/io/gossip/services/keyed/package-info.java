/**
 * The decisions of keyed services: who serves a key, how keys move, and which requests are retried.
 * {@code KeyedMember} is the entry point. This package is internal.
 *
 * <p>Time and all output go through {@code ServiceHost} and {@code KeyedHost}, so that a simulator
 * can run this package.
 */
@NullMarked
package io.gossip.services.keyed;

import org.jspecify.annotations.NullMarked;
