/**
 * State and services that all protocol handlers of one peer share.
 *
 * <p>{@link SwimContext} holds the member table, the queues and the configuration. {@link
 * LocalHealth} decides whether this peer is healthy enough to accuse others. {@link Contacts}
 * tracks which members are vertx-gossip peers, {@link MemberSignatures} their signing keys, and
 * {@link Maintenance} their announced absences. {@link Streams} tracks outbound connections, and
 * {@link Packer} fills datagrams.
 *
 * <p>This package is internal.
 */
package io.gossip.core.protocol.context;
