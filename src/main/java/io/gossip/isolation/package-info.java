/**
 * The library's own JSON codec and worker pools. Those of Vert.x belong to the application, which
 * may configure or exhaust them. All classes are thread-safe.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.gossip.isolation;

import org.jspecify.annotations.NullMarked;
