package io.gossip.integration.resolver;

import io.vertx.core.Vertx;
import io.vertx.core.net.AddressResolver;
import io.vertx.core.spi.endpoint.EndpointResolver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resolves a {@link ServiceAddress} to the live members that announce the service in a tag or state
 * key, such as {@code service.api=8080}. The peer must run in the same Vert.x instance.
 *
 * <p>Members that have failed, are leaving, have left or are in maintenance are excluded from the
 * next request onward. Suspect members are used only if no other member is available, and members
 * that have stopped responding to pings are avoided within a second. The client's load balancer
 * selects among the remaining servers. If there are none, the request fails immediately.
 *
 * <p>Vert.x does not notify a resolver when a client is closed. The subscription for each client
 * therefore stays active until this resolver or the Vert.x instance is closed.
 */
public final class GossipResolver implements AddressResolver<ServiceAddress> {
  private final ResolverOptions options;
  private final Set<CatalogueFeed> feeds = ConcurrentHashMap.newKeySet();

  private GossipResolver(ResolverOptions options) {
    this.options = options;
  }

  /** Creates a resolver with the default options. */
  public static GossipResolver create() {
    return create(new ResolverOptions());
  }

  /** Creates a resolver with a copy of the given options. */
  public static GossipResolver create(ResolverOptions options) {
    return new GossipResolver(new ResolverOptions(options));
  }

  @Override
  public EndpointResolver<ServiceAddress, ?, ?, ?> endpointResolver(Vertx vertx) {
    return endpoints(vertx);
  }

  private <E> ServiceEndpoints<E> endpoints(Vertx vertx) {
    Catalogue catalogue = new Catalogue(options);
    CatalogueFeed feed = new CatalogueFeed(vertx, catalogue, options);
    feeds.add(feed);
    return new ServiceEndpoints<>(catalogue, feed, options.getWaitMillis());
  }

  /** Closes all subscriptions to the peer. Call this after closing the clients. */
  public void close() {
    for (CatalogueFeed feed : feeds) {
      feed.close();
      feeds.remove(feed);
    }
  }
}
