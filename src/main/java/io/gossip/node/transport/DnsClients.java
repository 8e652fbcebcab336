package io.gossip.node.transport;

import io.gossip.isolation.Workers;
import io.gossip.member.HostAndPort;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.dns.DnsClient;
import io.vertx.core.dns.DnsClientOptions;
import io.vertx.core.dns.DnsException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one DNS client per server. Clients are created on a worker, because Vert.x then parses the
 * hosts file and resolves the server's name.
 *
 * <p>A client that gets no response is replaced. It keeps the server's address and its own UDP
 * port, so it would not follow a server that has moved, nor escape a stale NAT entry.
 */
@NullMarked
final class DnsClients {
  private record Server(@Nullable String host, int port, long timeoutMillis) {}

  /** Counts the map and each pending query, because closing a client fails its queries. */
  private static final class SharedClient {
    final Future<DnsClient> created;
    int references = 1;

    SharedClient(Future<DnsClient> created) {
      this.created = created;
    }

    void release() {
      if (--references == 0) {
        created.onSuccess(DnsClient::close);
      }
    }
  }

  private final Context context;
  private final Map<Server, SharedClient> clients = new HashMap<>();
  private boolean closed;

  DnsClients(Context context) {
    this.context = context;
  }

  <T> Future<T> query(DnsClientOptions options, Function<DnsClient, Future<T>> query) {
    Server server = new Server(options.getHost(), options.getPort(), options.getQueryTimeout());
    SharedClient client;
    synchronized (this) {
      if (closed) {
        return Future.failedFuture("the peer has stopped");
      }
      client = clients.computeIfAbsent(server, absent -> new SharedClient(create(options)));
      client.references++;
    }
    return client.created.compose(query).andThen(result -> finish(server, client, result.cause()));
  }

  /** Refuses new queries, and closes each client as soon as it has none pending. */
  synchronized void close() {
    closed = true;
    clients.values().forEach(SharedClient::release);
    clients.clear();
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /**
   * The fallback's servers are IP addresses, and must not wait for the DNS pool, which may hang.
   */
  private Future<DnsClient> create(DnsClientOptions options) {
    boolean named = options.getHost() != null && !new HostAndPort(options.getHost(), 0).literal();
    Workers workers = named ? Workers.DNS : Workers.FILES;
    return workers.run(context, () -> context.owner().createDnsClient(options));
  }

  private synchronized void finish(
      Server server, SharedClient client, @Nullable Throwable failure) {
    boolean responded = failure == null || failure instanceof DnsException;
    if (!responded && clients.remove(server, client)) {
      client.release();
    }
    client.release();
  }
}
