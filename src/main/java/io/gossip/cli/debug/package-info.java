/** {@code gossip debug}: collects a support bundle from a running agent. */
package io.gossip.cli.debug;
