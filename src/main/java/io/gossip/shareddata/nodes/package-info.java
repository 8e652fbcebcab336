/**
 * The peer of a member with shared data, and the list of the other nodes.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.shareddata.nodes;
