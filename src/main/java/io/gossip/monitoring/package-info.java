/**
 * What a member reports about itself: its problems, its calls and its version. Each layer registers
 * them with {@link Monitoring}. This package is internal.
 */
package io.gossip.monitoring;
