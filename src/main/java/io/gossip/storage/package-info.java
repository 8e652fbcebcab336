/**
 * Keeps what a peer must know after a restart: its name and incarnations, the peers it knew, and
 * the history of their events. All data travels over the event bus.
 */
@ModuleGen(name = "gossip-storage", groupPackage = "io.gossip")
package io.gossip.storage;

import io.vertx.codegen.annotations.ModuleGen;
