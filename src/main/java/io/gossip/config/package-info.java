/**
 * Configuration rules that the agent and the cluster manager share: the {@code GOSSIP_*} variables,
 * {@code ${NAME}} in files, and checks for values that are easily misread.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.gossip.config;

import org.jspecify.annotations.NullMarked;
