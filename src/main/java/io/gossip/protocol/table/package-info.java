/**
 * The member table and its indexes.
 *
 * <p>{@link Members} holds one {@link Entry} per member, indexed by name and address and ordered
 * for probing. {@link Self} describes the local member, {@link Suspicion} a running suspicion
 * timer, and {@link ViewDigest} the digest of the table.
 *
 * <p>This package is internal. It may import {@code member}, {@code message} and the value types
 * and interfaces of {@code protocol}.
 */
package io.gossip.protocol.table;
