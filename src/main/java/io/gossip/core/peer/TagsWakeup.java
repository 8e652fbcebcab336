package io.gossip.core.peer;

import io.gossip.core.protocol.Wakeup;

/** The tags are due to be sent again to the members that have not confirmed them. */
record TagsWakeup() implements Wakeup.OfLayer {}
