/**
 * A Vert.x cluster manager based on gossip: {@code Vertx.builder().withClusterManager(new
 * GossipClusterManager(options)).buildClustered()}. The options and the backends of shared data in
 * this package also apply to {@code Gossip.start}.
 */
@ModuleGen(name = "vertx-gossip-cluster", groupPackage = "io.gossip")
package io.gossip.integration.cluster;

import io.vertx.codegen.annotations.ModuleGen;
