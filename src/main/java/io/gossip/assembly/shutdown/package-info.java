/**
 * The order in which a member stops, and the drain of its event bus consumers. This package is
 * internal.
 */
package io.gossip.assembly.shutdown;
