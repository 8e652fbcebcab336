/**
 * A vertx-health-check procedure that reports a peer's health. Requires {@code
 * io.vertx:vertx-health-check}.
 *
 * <p>May import {@code client}, {@code bus}, {@code member}, vertx-core and vertx-health-check;
 * never another integration.
 */
package io.gossip.integration.health;
