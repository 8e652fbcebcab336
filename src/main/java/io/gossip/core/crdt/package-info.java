/**
 * Registers and sets that many members write. This package is internal.
 *
 * <p>Each writer holds a <em>part</em> of a value in a state key of its own, and readers merge the
 * parts of all members. {@code Part} is such a part or the merged value, {@code ValueType} maps
 * keys to their type, and {@code KnownValues} holds the parts that one peer knows.
 */
@NullMarked
package io.gossip.core.crdt;

import org.jspecify.annotations.NullMarked;
