/**
 * The library's own JSON codec, worker pools and Vert.x instances, and its use of contexts and
 * timers. The application may configure or exhaust its own. It also selects the versions of the
 * Vert.x modules, which are compared here. All classes are thread-safe.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.gossip.isolation;

import org.jspecify.annotations.NullMarked;
