/**
 * Exports a peer's metrics to the application's Micrometer registry. Requires {@code
 * io.micrometer:micrometer-core}.
 */
package io.gossip.integration.metrics;
