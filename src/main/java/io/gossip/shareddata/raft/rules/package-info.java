/**
 * The one function that decides about Raft groups and replicas, with its input and output. It has
 * no state and no access to the host. Internal.
 */
package io.gossip.shareddata.raft.rules;
