package examples;

import io.gossip.client.GossipClient;
import io.gossip.client.LiveGroup;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;

/**
 * The users who have a WebSocket connection to any member. Create one in each verticle instance.
 */
@NullMarked
public final class OnlineUsers {
  private final GossipClient client;
  private final LiveGroup group;
  private final NavigableMap<String, Integer> connections;

  // tag::register[]
  record Connections(NavigableMap<String, Integer> byUser) implements Shareable {}

  public OnlineUsers(Vertx vertx, GossipClient client) {
    LocalMap<String, Connections> shared = vertx.sharedData().getLocalMap("online");
    shared.putIfAbsent("all", new Connections(new ConcurrentSkipListMap<>()));
    this.connections = shared.get("all").byUser();
    this.client = client;
    this.group = client.group();
    client.onRequest("online", body -> Future.succeededFuture(page(body.getString("after"))));
  }

  public void connected(ServerWebSocket socket, String user) {
    connections.merge(user, 1, Integer::sum);
    socket.closeHandler(_ -> connections.computeIfPresent(user, (_, n) -> n == 1 ? null : n - 1));
  }

  private JsonObject page(String after) {
    JsonArray users = new JsonArray();
    int characters = 0; // each takes at most 6 bytes in JSON
    for (String user : connections.tailMap(after, false).keySet()) {
      users.add(user);
      characters += user.length() + 1;
      if (characters > 64_000) {
        return JsonObject.of("users", users, "after", user);
      }
    }
    return JsonObject.of("users", users);
  }

  // end::register[]

  // tag::list[]
  public record Listing(Set<String> users, Set<String> incompleteMembers) {}

  public Future<Listing> list() {
    return group.requestAll("online", JsonObject.of("after", "")).compose(this::collect);
  }

  private Future<Listing> collect(Map<String, AsyncResult<JsonObject>> firstPages) {
    Listing all = new Listing(ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
    List<Future<?>> reads = new ArrayList<>();
    firstPages.forEach(
        (member, first) ->
            reads.add(
                Future.<JsonObject>future(page -> page.handle(first))
                    .compose(page -> read(member, page, all.users()))
                    .otherwise(_ -> all.incompleteMembers().add(member))));
    return Future.all(reads).map(all);
  }

  private Future<Boolean> read(String member, JsonObject page, Set<String> users) {
    page.getJsonArray("users").forEach(user -> users.add((String) user));
    return page.containsKey("after")
        ? client
            .request(member, "online", JsonObject.of("after", page.getString("after")))
            .compose(next -> read(member, next, users))
        : Future.succeededFuture(true);
  }
  // end::list[]
}
