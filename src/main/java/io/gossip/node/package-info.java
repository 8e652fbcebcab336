/**
 * Runs a peer on real sockets, timers, DNS and the system clock. Passes inputs to {@code
 * peer.Peer}, executes its effects and exposes it on the event bus.
 */
@ModuleGen(name = "vertx-gossip-node", groupPackage = "io.gossip")
package io.gossip.node;

import io.vertx.codegen.annotations.ModuleGen;
