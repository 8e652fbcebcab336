/**
 * What all stores share: their interface, the values that they keep, the in-memory store and file
 * ownership. Internal; not exported.
 */
package io.gossip.storage.store;
