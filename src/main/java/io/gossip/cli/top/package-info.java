/**
 * {@code gossip top}: the group live in a terminal.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli.top;
