/**
 * {@link io.gossip.node.GossipVerticle}, which runs a peer on real sockets and timers, and its
 * options.
 */
@ModuleGen(name = "vertx-gossip-node", groupPackage = "io.gossip")
package io.gossip.node;

import io.vertx.codegen.annotations.ModuleGen;
