/**
 * Updates that wait to be sent, and the history of recently received ones.
 *
 * <p>{@link BroadcastQueue} orders membership updates by transmission count, and {@link Lanes}
 * holds the queues of the Serf layer. {@link Rumours} remembers recent updates by ID. {@link
 * Budget} limits the rate of immediate sends.
 *
 * <p>This package is internal.
 */
package io.gossip.core.protocol.queue;
