/**
 * {@code bench.sh bench}: benchmarks of vertx-gossip and of comparable systems.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.cli.bench;
