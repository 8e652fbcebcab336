package io.gossip.integration.cluster.raft.model;

import io.microraft.RaftEndpoint;

/**
 * A replica of a group. Its memory ends with it: a node that is taken in again gets another number,
 * so nobody ever counts on votes or entries that were forgotten.
 *
 * @param node id of the node that it runs on
 * @param number place in the log from which it was added; 0 for the first voters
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
