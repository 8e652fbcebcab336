package examples;

import io.gossip.testing.FakeGossip;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@NullMarked
// tag::test[]
@ExtendWith(VertxExtension.class)
class DatabasesTest {
  @Test
  void aFailedDatabaseIsRemoved(Vertx vertx, VertxTestContext test) {
    FakeGossip fake = FakeGossip.create(vertx); // before the application starts
    fake.join("db-1", Map.of("role", "db"));
    fake.join("db-2", Map.of("role", "db"));
    vertx.deployVerticle(new Databases()).await();

    var databases = vertx.eventBus().<String>localConsumer("databases");
    databases.handler(
        names -> {
          if (names.body().equals("db-2")) {
            test.completeNow();
          }
        });
    fake.fail("db-1");
  }
}
// end::test[]
