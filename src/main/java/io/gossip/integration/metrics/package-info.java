/**
 * Exports a peer's metrics to the application's Micrometer registry. Requires {@code
 * io.micrometer:micrometer-core}.
 *
 * <p>May import {@code client}, {@code bus}, {@code member}, vertx-core and Micrometer; never
 * another integration.
 */
package io.gossip.integration.metrics;
