/**
 * {@code gossip debug}: collects a support bundle from a running agent.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli.debug;
