/**
 * A Vert.x cluster manager based on gossip: {@code Vertx.builder().withClusterManager(new
 * GossipClusterManager(options)).buildClustered()}.
 */
@ModuleGen(name = "vertx-gossip-cluster", groupPackage = "io.gossip")
package io.gossip.integration.cluster;

import io.vertx.codegen.annotations.ModuleGen;
