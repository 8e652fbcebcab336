/**
 * Integrations with other Vert.x modules. Each has its own subpackage, needs only optional
 * dependencies, and is independent of the others.
 *
 * <p>May import {@code client}, {@code bus}, {@code member} and the Vert.x module concerned; never
 * {@code message}, {@code protocol}, {@code wire} or {@code node}. The exception is {@code
 * cluster}, which runs its own peer and imports {@code node}.
 */
package io.gossip.integration;
