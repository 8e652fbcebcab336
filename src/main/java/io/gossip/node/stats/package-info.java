/**
 * Internal. Measures a running peer: its clock, counters, histograms and throttled error reports.
 *
 * <p>May import the core, {@code wire}, {@code bus}, Vert.x core and slf4j; never {@code node}
 * itself or {@code node.transport}. Logs under the category {@code io.gossip.node.GossipNode}.
 */
package io.gossip.node.stats;
