/**
 * What all stores share: their interface, the values that they keep, the in-memory store and file
 * ownership. Internal; not exported.
 *
 * <p>May import {@code bus} and {@code member}; never the rest of {@code storage}.
 */
package io.gossip.storage.store;
