/**
 * The health of a cluster and its history, as pure functions of what one peer has observed. The
 * dashboard, the HTTP API, the metrics and the command line present these results and have no rules
 * of their own.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.gossip.monitoring.health;

import org.jspecify.annotations.NullMarked;
