/**
 * Checks the values of a peer's options.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.node.internal;
