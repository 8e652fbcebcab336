package io.gossip.shareddata.raft.model;

/**
 * The failure domains of a node. Nodes with an equal value, even an empty one, can fail together.
 *
 * @param zone empty if the node names none
 */
public record Place(String zone, String host) {
  public static final Place UNKNOWN = new Place("", "");
}
