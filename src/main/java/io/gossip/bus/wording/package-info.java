/**
 * Describes a member's events and their evidence in sentences.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.bus.wording;
