package io.gossip.procedures;

import examples.OnlineAdmins;
import examples.Storefront;
import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;

/**
 * The production example with a second port for {@link OnlineAdmins}. A WebSocket's query is its
 * user. {@code /online} lists the current users, and {@code /seen} all who have been listed since
 * the start or the last request to {@code /forget}.
 */
@NullMarked
public final class ChatStorefront extends Storefront {
  /** Shared by the verticle instances. */
  private static final AtomicReference<Set<String>> SEEN =
      new AtomicReference<>(ConcurrentHashMap.newKeySet());

  @Override
  public Future<?> start() {
    // Polling over HTTP would miss a user who returns for a few milliseconds.
    GossipClient client = GossipClient.create(vertx);
    client.onMembers(event -> observe(client));
    client.state().onChange(entry -> observe(client));
    return super.start()
        .compose(started -> Gossip.start(vertx))
        .compose(
            gossip ->
                vertx
                    .createHttpServer()
                    .webSocketHandler(socket -> connected(gossip.client(), socket))
                    .requestHandler(request -> respond(gossip.client(), request))
                    .listen(config().getInteger("testPort"), config().getString("host")));
  }

  private static Future<List<String>> observe(GossipClient client) {
    Set<String> seen = SEEN.get(); // A list that was requested before /forget does not count.
    return OnlineAdmins.list(client).onSuccess(seen::addAll);
  }

  private static void connected(GossipClient client, ServerWebSocket socket) {
    OnlineAdmins.connected(client, socket, socket.query()).onFailure(failure -> socket.close());
  }

  private static void respond(GossipClient client, HttpServerRequest request) {
    if (request.path().equals("/forget")) {
      SEEN.set(ConcurrentHashMap.newKeySet());
    }
    observe(client)
        .map(online -> request.path().equals("/seen") ? SEEN.get() : online)
        .onSuccess(users -> request.response().end(String.join("\n", users)))
        .onFailure(failure -> request.response().setStatusCode(500).end(failure.toString()));
  }
}
