package io.gossip.services.keyed;

import org.jspecify.annotations.Nullable;

/** One attempt to send a batch to a member. */
public final class Transfer {
  /** Why an attempt was not acknowledged. */
  public enum Failure {
    /** The batch may have arrived. */
    UNKNOWN,
    /** The batch has not arrived and never will. */
    NOT_DELIVERED,
    /** The member has no request links or no keyed services. */
    UNSUPPORTED
  }

  final Peer peer;
  final Channel channel;
  final long started;
  private final @Nullable String via;
  private final Batch batch;

  private Transfer(long now, Peer peer, @Nullable String via, Batch batch) {
    this.peer = peer;
    this.channel = peer.channel;
    this.started = now;
    this.via = via;
    this.batch = batch;
  }

  /** Begins an attempt to send the current batch of a peer's channel. */
  static Transfer of(long now, long from, Peer peer, @Nullable String via) {
    return new Transfer(
        now, peer, via, peer.channel.transmit(now, from, peer.status.session(), peer.clock));
  }

  public String member() {
    return peer.status.member();
  }

  /** The member that relays the batch; null if it is sent directly. */
  public @Nullable String via() {
    return via;
  }

  public Batch batch() {
    return batch;
  }

  /** Whether its channel is still in use. */
  boolean current() {
    return peer.channel.equals(channel);
  }

  /** Whether another attempt has delivered the batch. */
  boolean overtaken() {
    return batch.number() < channel.number();
  }
}
