package io.gossip.shareddata.raft.model;

import io.microraft.RaftEndpoint;

/**
 * Identifies a replica. A node that is added again gets a new number, so the group never relies on
 * votes or entries that the node has lost.
 *
 * @param node the ID of the node that hosts it
 * @param number the log index from which it was added; 0 for the first voters
 */
public record Endpoint(String node, long number) implements RaftEndpoint {
  @Override
  public Object getId() {
    return node + "/" + number;
  }

  public void write(ByteWriter out) {
    out.text(node).number(number);
  }

  public static Endpoint read(ByteReader in) {
    return new Endpoint(in.text(), in.number());
  }
}
