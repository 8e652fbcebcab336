/**
 * Internal. Measures a running peer: its clock, counters, histograms and throttled error reports.
 *
 * <p>Logs under the category {@code io.gossip.node.GossipNode}.
 */
package io.gossip.node.stats;
