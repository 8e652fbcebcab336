package io.gossip.core.message;

import org.jspecify.annotations.NullMarked;

/**
 * In a ping: the sender is waiting for its seeds. In the ack to such a ping: the responder's own
 * wait is over.
 */
@NullMarked
public record SeedWait(boolean over) implements Announcement.Field {}
