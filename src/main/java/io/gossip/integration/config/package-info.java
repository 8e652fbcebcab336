/**
 * A vertx-config store for cluster-wide settings that any peer can change. Requires {@code
 * io.vertx:vertx-config}.
 */
@ModuleGen(name = "vertx-gossip-config", groupPackage = "io.gossip")
package io.gossip.integration.config;

import io.vertx.codegen.annotations.ModuleGen;
