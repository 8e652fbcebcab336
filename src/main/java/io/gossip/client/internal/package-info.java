/**
 * Follows members and their state, for the client and for the integrations.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.client.internal;
