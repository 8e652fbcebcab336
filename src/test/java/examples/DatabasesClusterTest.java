package examples;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.member.Member;
import io.gossip.node.GossipOptions;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@NullMarked
@Slow
// tag::test[]
@ExtendWith(VertxExtension.class)
class DatabasesClusterTest {
  private final List<Vertx> members = List.of(Vertx.vertx(), Vertx.vertx(), Vertx.vertx());

  @Test
  void theFirstMemberFindsAllDatabases(VertxTestContext test) {
    var databases = members.get(0).eventBus().<String>localConsumer("databases");
    databases.handler(
        names -> {
          if (names.body().equals("db-0,db-1,db-2")) {
            test.completeNow();
          }
        });
    var options = new GossipOptions().setHost("127.0.0.1").setPort(0).setTags(Map.of("role", "db"));
    for (Vertx vertx : members) {
      options.setName("db-" + members.indexOf(vertx));
      var member = JsonObject.of("gossip", options.toJson());
      var config = JsonObject.of("member", member, "port", 0); // beside the application's settings
      vertx.deployVerticle(new Databases(), new DeploymentOptions().setConfig(config)).await();
      Member started = GossipClient.create(vertx).self().await();
      options.setSeeds(List.of(started.address().toString())); // has the assigned port
    }
  }

  @AfterEach
  void close() {
    members.forEach(vertx -> vertx.close().await());
  }
}
// end::test[]
