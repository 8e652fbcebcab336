package io.gossip.peer;

/**
 * The start or end of a problem between a peer and its cluster.
 *
 * @param topic identifies the problem while it lasts
 * @param text one line with the problem and the next step, or with what ended it
 * @param over whether it has ended
 */
public record Problem(String topic, String text, boolean over) {}
