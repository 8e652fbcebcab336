/**
 * What only members see: the messages that peers exchange, as plain records without their bytes.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.core.message;
