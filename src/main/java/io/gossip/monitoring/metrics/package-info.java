/**
 * The names, help texts and values of the metrics, for the dashboard and for Micrometer.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.monitoring.metrics;
