package io.gossip.client;

import io.gossip.bus.QueryAnswers;
import io.gossip.bus.internal.DirectRequest;
import io.vertx.core.Future;

/** Sends a request as the client's own calls do, and returns the whole response. */
public final class TypedRequests {
  private TypedRequests() {}

  public static Future<QueryAnswers.Response> send(GossipClient client, DirectRequest request) {
    return ((BusGossipClient) client).request(request);
  }
}
