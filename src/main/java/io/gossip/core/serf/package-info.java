/**
 * Serf's rules above SWIM: intents, user events, queries, keys, coordinates. Pure like {@code
 * protocol}; its payloads are messages that {@code wire} writes.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.core.serf;
