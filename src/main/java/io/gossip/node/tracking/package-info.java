/**
 * What a running peer keeps track of: joins and leaves in progress, awaited responses, avoided
 * members, evidence and differing settings. Internal; not exported.
 */
package io.gossip.node.tracking;
