/**
 * What a running peer keeps track of: joins and leaves in progress, awaited responses, avoided
 * members, evidence and differing settings. Internal; not exported.
 *
 * <p>May import {@code node.stats}, the core and {@code bus}; never {@code node} itself.
 */
package io.gossip.node.tracking;
