/**
 * The stored form of sessions, which the session store and Raft's leader share. This package is
 * internal.
 */
@NullMarked
package io.gossip.shareddata.sessions.format;

import org.jspecify.annotations.NullMarked;
