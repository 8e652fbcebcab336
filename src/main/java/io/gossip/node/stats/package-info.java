/**
 * Internal. Measures a running peer: its clock, counters, histograms and throttled error reports.
 * {@link MemberReport} logs and publishes the problems of all layers.
 *
 * <p>Logs under the category {@code io.gossip.node.GossipNode}.
 */
package io.gossip.node.stats;
