/** Client-side load balancing: resolves service names to the members that announce them. */
@ModuleGen(name = "vertx-gossip-resolver", groupPackage = "io.gossip")
package io.gossip.integration.resolver;

import io.vertx.codegen.annotations.ModuleGen;
