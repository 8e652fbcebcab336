/**
 * A vertx-service-discovery bridge that imports the services announced by members and exports local
 * records. Requires {@code io.vertx:vertx-service-discovery}.
 *
 * <p>May import {@code client}, {@code bus}, {@code member}, vertx-core and
 * vertx-service-discovery; never another integration.
 */
@ModuleGen(name = "vertx-gossip-discovery", groupPackage = "io.gossip")
package io.gossip.integration.discovery;

import io.vertx.codegen.annotations.ModuleGen;
