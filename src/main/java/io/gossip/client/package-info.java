/** A typed, asynchronous API for a peer in the same Vert.x instance. */
package io.gossip.client;
