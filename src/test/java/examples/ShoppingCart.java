package examples;

import io.gossip.client.ActiveKey;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedRequest;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;

// tag::service[]
/** Keeps each user's cart in memory on one member. Deploy it on any number of members. */
public class ShoppingCart extends VerticleBase {
  /** Your database. It returns an empty cart for a new user. */
  public interface Store {
    Future<JsonObject> load(String user);

    Future<Void> save(String user, JsonObject cart);
  }

  private final Store store;

  public ShoppingCart(Store store) {
    this.store = store;
  }

  @Override
  public Future<?> start() {
    return GossipClient.create(vertx).keyed("carts").serve(this::load, this::add, this::release);
  }

  private Future<JsonObject> load(ActiveKey user) {
    return store.load(user.key());
  }

  private Future<JsonObject> add(JsonObject cart, KeyedRequest request) {
    String item = request.body();
    return Future.succeededFuture(cart.put(item, cart.getInteger(item, 0) + 1));
  }

  private Future<Void> release(ActiveKey user, JsonObject cart) {
    return store.save(user.key(), cart);
  }
}
// end::service[]
