/** The entry point for applications: one call that starts the store, the peer and the dashboard. */
@NullMarked
package io.gossip.app;

import org.jspecify.annotations.NullMarked;
