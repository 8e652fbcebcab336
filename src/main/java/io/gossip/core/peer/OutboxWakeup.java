package io.gossip.core.peer;

import io.gossip.core.protocol.Wakeup;
import org.jspecify.annotations.NullMarked;

/** The first broadcast of an outbox is due to be offered again. */
@NullMarked
record OutboxWakeup(Outbox outbox) implements Wakeup.OfLayer {}
