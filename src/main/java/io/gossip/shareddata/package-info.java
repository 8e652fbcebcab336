/** Assembles a member's maps, locks and counters, with or without the cluster manager. Internal. */
@NullMarked
package io.gossip.shareddata;

import org.jspecify.annotations.NullMarked;
