/**
 * Joins the parts of one member, which meet in {@link LocalMember}.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.assembly;
