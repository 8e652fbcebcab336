/**
 * Integrations with other Vert.x modules. Each has its own subpackage, needs only optional
 * dependencies, and is independent of the others.
 */
package io.gossip.integration;
