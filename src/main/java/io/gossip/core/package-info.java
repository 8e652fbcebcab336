/**
 * A peer without I/O: its protocols, its shared state and their messages. {@code peer} combines the
 * other packages. This package is internal.
 */
package io.gossip.core;
