package examples;

import io.gossip.app.Gossip;
import io.gossip.member.Member;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Publishes the names of the cluster's databases whenever they change. */
@NullMarked
// tag::verticle[]
public class Databases extends VerticleBase {
  @Override
  public Future<?> start() {
    JsonObject member = config().getJsonObject("member", new JsonObject());
    return Gossip.start(vertx, member) // reads the file if that section is empty
        .compose(gossip -> gossip.client().group("role", "db").onChange(this::publish).ready());
  }

  private void publish(List<Member> databases) {
    List<String> names = databases.stream().map(Member::name).toList();
    vertx.eventBus().publish("databases", String.join(",", names));
  }
}
// end::verticle[]
