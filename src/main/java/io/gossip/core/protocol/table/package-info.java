/**
 * The member table and its indexes.
 *
 * <p>{@link Members} holds one {@link Entry} per member, indexed by name and address and ordered
 * for probing. {@link Self} describes the local member, {@link Suspicion} a running suspicion
 * timer, and {@link ViewDigest} the digest of the table.
 *
 * <p>This package is internal.
 */
package io.gossip.core.protocol.table;
