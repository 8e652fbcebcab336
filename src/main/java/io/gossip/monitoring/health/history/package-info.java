/**
 * The entries and limits of a history, with their sentences. The store keeps them, and health reads
 * them.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.monitoring.health.history;
