/**
 * {@code gossip doctor}: looks for what keeps a peer out of its group, and says what to do.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli.doctor;
