/**
 * What the layers of a member share. Internal; not exported.
 *
 * <p>The layers meet in {@link LocalMember}, report their problems to its {@link Monitoring}, and
 * stop in the order of {@link Shutdown}. The event bus API, the HTTP routes, the audit log, the
 * cluster manager's relay and the command line are derived from {@link Operation}.
 */
package io.gossip.bus.internal;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.Monitoring;
import io.gossip.assembly.Shutdown;
