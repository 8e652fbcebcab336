/**
 * Internal. Watches the process itself: its event loops, CPU time and file descriptors.
 *
 * <p>Logs under the category {@code io.gossip.node.GossipNode}.
 */
@NullMarked
package io.gossip.node.process;

import org.jspecify.annotations.NullMarked;
