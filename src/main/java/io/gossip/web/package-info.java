/**
 * The HTTP API and the dashboard: the public entry points, the routes that check permissions, and
 * the pages. The subpackages {@code auth}, {@code tls}, {@code metrics}, {@code api} and {@code
 * http} hold the rest of the implementation.
 *
 * <p>May import its subpackages, {@code client}, {@code health}, {@code bus}, {@code member},
 * vertx-web, Micrometer and slf4j; never {@code message}, {@code protocol}, {@code wire}, {@code
 * node} or {@code storage}.
 */
@ModuleGen(name = "vertx-gossip-web", groupPackage = "io.gossip")
package io.gossip.web;

import io.vertx.codegen.annotations.ModuleGen;
