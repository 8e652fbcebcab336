/**
 * The table of operations from which the event bus API, the HTTP routes, the audit log, the cluster
 * manager's relay and the command line are derived. Internal; not exported.
 *
 * <p>Imports no other package of this project.
 */
package io.gossip.bus.internal;
