/**
 * One whole peer without I/O: assembles the pure rooms behind one set of inputs and one set of
 * effects, so that {@code node} and {@code sim} run the very same code.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.core.peer;
