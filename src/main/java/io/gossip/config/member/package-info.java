/**
 * Reads the file and the variables that configure a member, with or without the cluster manager.
 * This package is internal and may change in any release.
 */
@NullMarked
package io.gossip.config.member;

import org.jspecify.annotations.NullMarked;
