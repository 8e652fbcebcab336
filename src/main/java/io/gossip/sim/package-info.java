/**
 * A deterministic simulator that runs the real {@code peer} and {@code wire} code on virtual time:
 * one thread, one seed, the same trace every time.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.sim;
