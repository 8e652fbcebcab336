/**
 * Joins the parts of one member. They meet in {@link LocalMember}, report their problems to its
 * {@link Monitoring}, and stop in the order of {@link Shutdown}.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.assembly;
