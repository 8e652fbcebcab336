/**
 * Reads the settings of the agent and of an application's member. {@link
 * io.gossip.config.SettingLayers} combines the file, with its {@code ${NAME}} references, the
 * {@code GOSSIP_*} variables and the flags.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.gossip.config;

import org.jspecify.annotations.NullMarked;
