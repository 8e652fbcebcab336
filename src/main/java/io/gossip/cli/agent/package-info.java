/**
 * {@code gossip agent}: a peer with its store and dashboard as a process of its own, and its
 * settings.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli.agent;
