/**
 * The exchanges behind the remote client and {@code gossip doctor}.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.remote.internal;
