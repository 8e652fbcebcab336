/** The session store for Vert.x Web, on the maps of any backend. This package is internal. */
@NullMarked
package io.gossip.shareddata.sessions;

import org.jspecify.annotations.NullMarked;
