/**
 * Each peer's versioned keys, what others hold of them, and what is missing where. Pure: state and
 * time in, changes out. A key has one writer, its owner; versions of an owner only rise.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.core.state;
