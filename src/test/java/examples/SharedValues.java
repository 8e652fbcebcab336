package examples;

import io.gossip.client.GossipClient;
import io.gossip.client.Register;
import io.gossip.client.SharedRegister;
import io.gossip.client.SharedSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Set;

/** Values that many peers write. */
public final class SharedValues {
  private SharedValues() {}

  static Future<Set<String>> flags(Vertx vertx, String address) {
    SharedSet flags = GossipClient.create(vertx, address).state().sharedSet("flags");
    return addFlag(vertx, address, "new-checkout")
        .compose(done -> addFlag(vertx, address, "dark-mode"))
        .compose(done -> flags.remove("dark-mode"))
        .compose(done -> flags.elements());
  }

  static Future<Void> addFlag(Vertx vertx, String address, String flag) {
    // tag::set[]
    SharedSet flags = GossipClient.create(vertx, address).state().sharedSet("flags");
    return flags.add(flag);
    // end::set[]
  }

  static Future<String> limit(Vertx vertx, String address) {
    // tag::register[]
    SharedRegister limit = GossipClient.create(vertx, address).state().register("limit");
    return limit.set(100).compose(done -> limit.get()).map(SharedValues::text);
    // end::register[]
  }

  static Future<Void> moveIn(Vertx vertx, String address) {
    // tag::everywhere[]
    GossipClient client = GossipClient.create(vertx, address);
    return client
        .state()
        .set("serves", "shard-7")
        .compose(set -> client.everywhere())
        .compose(
            missing ->
                missing.isEmpty()
                    ? Future.succeededFuture() // every member now has the value
                    : Future.failedFuture("not confirmed by " + missing));
    // end::everywhere[]
  }

  private static String text(Register register) {
    return register.winner().orElseThrow().value() + " against " + register.losers().size();
  }
}
