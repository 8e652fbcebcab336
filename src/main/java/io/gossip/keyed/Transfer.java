package io.gossip.keyed;

/** One attempt to send a batch to a member. */
public final class Transfer {
  /** Why an attempt was not acknowledged. */
  public enum Failure {
    /** The batch may have arrived. */
    UNKNOWN,
    /** The batch has not arrived and never will. */
    NOT_DELIVERED,
    /** The member runs a release without keyed services. */
    UNSUPPORTED
  }

  final Peer peer;
  final Channel channel;
  private final Batch batch;

  Transfer(Peer peer, Batch batch) {
    this.peer = peer;
    this.channel = peer.channel;
    this.batch = batch;
  }

  public String member() {
    return peer.status.member();
  }

  public Batch batch() {
    return batch;
  }

  boolean current() {
    return peer.channel.equals(channel);
  }
}
