/**
 * A Vert.x cluster manager based on gossip: {@code Vertx.builder().withClusterManager(new
 * GossipClusterManager(options)).buildClustered()}.
 *
 * <p>May import {@code config}, {@code node}, {@code storage}, {@code web}, {@code bus}, {@code
 * member} and vertx-core; never another integration; the SQL client's API for {@code
 * PostgresAgreement}. {@code raft} below it knows none of this. The other subpackages may use
 * {@code raft}, {@code Agreement}, {@code FencedLock} and {@code GossipClusterOptions}, but no
 * other class of this package.
 */
@ModuleGen(name = "vertx-gossip-cluster", groupPackage = "io.gossip")
package io.gossip.integration.cluster;

import io.vertx.codegen.annotations.ModuleGen;
