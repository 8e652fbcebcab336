/**
 * The order in which the verticles of a member start and stop. This package is internal and may
 * change in any release.
 */
@NullMarked
package io.gossip.composition;

import org.jspecify.annotations.NullMarked;
