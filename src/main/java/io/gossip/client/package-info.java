/**
 * A typed, asynchronous API for a peer in the same Vert.x instance.
 *
 * <p>May import {@code bus}, {@code keyed}, {@code member} and vertx-core; never {@code message},
 * {@code protocol}, {@code wire} or {@code node}.
 */
package io.gossip.client;
