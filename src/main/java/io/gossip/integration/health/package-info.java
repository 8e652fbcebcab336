/**
 * A vertx-health-check procedure that reports a peer's health. Requires {@code
 * io.vertx:vertx-health-check}.
 */
package io.gossip.integration.health;
