/**
 * {@code gossip simulate} and {@code predict}: clusters that run in simulated time.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli.sim;
