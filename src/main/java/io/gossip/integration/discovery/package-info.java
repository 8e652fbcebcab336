/**
 * A vertx-service-discovery bridge that imports the services announced by members and exports local
 * records. Requires {@code io.vertx:vertx-service-discovery}.
 */
@ModuleGen(name = "vertx-gossip-discovery", groupPackage = "io.gossip")
package io.gossip.integration.discovery;

import io.vertx.codegen.annotations.ModuleGen;
