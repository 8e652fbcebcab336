/**
 * {@code gossip bench}: what is measured, of our peers and of others beside them.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli.bench;
