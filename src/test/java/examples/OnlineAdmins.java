package examples;

import io.gossip.client.GossipClient;
import io.gossip.member.StateEntry;
import io.vertx.core.Future;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** A small set of connected users, such as administrators, in transient keys. */
@NullMarked
public final class OnlineAdmins {
  private OnlineAdmins() {}

  /** Lists the user until the socket closes. */
  public static Future<?> connected(GossipClient client, ServerWebSocket socket, String user) {
    String key = "online." + UUID.randomUUID();
    socket.closeHandler(closed -> client.state().delete(key));
    return client.state().setTransient(key, JsonObject.of("user", user));
  }

  /** Returns each user once. */
  public static Future<List<String>> list(GossipClient client) {
    Function<StateEntry, String> user = e -> new JsonObject(e.value().text()).getString("user");
    Future<List<StateEntry>> online = client.state().listLive("online.");
    return online.map(all -> all.stream().map(user).distinct().toList());
  }
}
