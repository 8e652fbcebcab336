/**
 * The rest of the event bus contract: addresses, the JSON formats, and the parsers of requests. The
 * HTTP routes, the audit log, the cluster manager's relay and the command line are derived from
 * {@link Operation}.
 *
 * <p>This package is internal and may change in any release.
 */
package io.gossip.bus.internal;
