/**
 * The table of operations from which the event bus API, the HTTP routes, the audit log, the cluster
 * manager's relay and the command line are derived. Internal; not exported.
 *
 * <p>It also holds the interface for calls between members, and the formats of keyed services.
 */
package io.gossip.bus.internal;
