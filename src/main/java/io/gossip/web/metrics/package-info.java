/**
 * The Prometheus endpoint and the samples for the dashboard's charts. Internal; not exported.
 *
 * <p>May import {@code web.api}, {@code web.http}, {@code health}, {@code bus}, {@code member},
 * vertx-web, Micrometer and the Prometheus client; never {@code web} itself.
 */
package io.gossip.web.metrics;
