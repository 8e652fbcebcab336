package examples;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/** A verticle that every member deploys, and whose reports are sent once in the cluster. */
public class Reports extends VerticleBase {
  @Override
  public Future<?> start() {
    return Gossip.start(vertx).compose(gossip -> hourly(gossip).compose(_ -> daily(gossip)));
  }

  private Future<?> hourly(Gossip gossip) {
    // tag::hourly[]
    return gossip.schedule("hourly", Duration.ofHours(1), (due, token) -> send("hourly", due));
    // end::hourly[]
  }

  // tag::daily[]
  private Future<?> daily(Gossip gossip) {
    return gossip.schedule("daily", Reports::nextMorning, (due, token) -> send("daily", due));
  }

  static Instant nextMorning(Instant after) {
    ZonedDateTime local = after.atZone(ZoneId.of("Europe/Paris"));
    int days = local.getHour() < 6 ? 0 : 1;
    return local.toLocalDate().plusDays(days).atTime(6, 0).atZone(local.getZone()).toInstant();
  }

  // end::daily[]

  private Future<?> send(String report, Instant due) {
    return vertx.eventBus().request("reports." + report, due.toString());
  }
}
