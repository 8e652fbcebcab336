package io.gossip.remote;

import io.gossip.member.HostAndPort;
import io.gossip.remote.internal.SocketGossipClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/**
 * Lists the members of a cluster by querying one member, without joining. Failure messages are one
 * line and include the member's address and the cause. The client is thread-safe and does not need
 * to be closed.
 */
public interface RemoteGossipClient {
  /** Creates a client with the given options. */
  static RemoteGossipClient create(Vertx vertx, RemoteOptions options) {
    return new SocketGossipClient(vertx, options);
  }

  /**
   * Lists the members over UDP, one page at a time. Each request is padded to the size of its
   * response. Only vertx-gossip peers support this; for other members, the failure message says so.
   */
  Future<RemoteMembers> listOverUdp(HostAndPort peer);

  /** Lists the members over TCP, which every memberlist-compatible member supports. */
  Future<RemoteMembers> listOverTcp(HostAndPort peer);
}
