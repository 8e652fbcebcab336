/**
 * The HTTP API and the dashboard: the public entry points, the routes that check permissions, and
 * the pages. The subpackages {@code auth}, {@code tls}, {@code metrics}, {@code api} and {@code
 * http} hold the rest of the implementation.
 */
@ModuleGen(name = "vertx-gossip-web", groupPackage = "io.gossip")
package io.gossip.web;

import io.vertx.codegen.annotations.ModuleGen;
