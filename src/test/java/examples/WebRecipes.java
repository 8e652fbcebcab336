package examples;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Counter;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import java.time.InstantSource;

/** The recipes of the page on web applications. */
record WebRecipes(Gossip gossip, InstantSource clock) {
  // tag::retry[]
  void limit(RoutingContext rc) {
    long second = clock.instant().getEpochSecond();
    String window = "rate:" + rc.user().subject() + ":" + second / 60;
    gossip
        .increment(window, 120_000)
        .onFailure(rc::fail)
        .onSuccess(
            count -> {
              if (count <= 100) {
                rc.next();
              } else {
                rc.response().putHeader("Retry-After", String.valueOf(60 - second % 60));
                rc.response().setStatusCode(429).end();
              }
            });
  }

  // end::retry[]

  // tag::everywhere[]
  Future<?> logOutEverywhere(String user) {
    return logouts(user).compose(Counter::incrementAndGet);
  }

  /** Call it after the authentication of the login route. */
  Future<?> loggedIn(RoutingContext rc) {
    return logouts(rc.user().subject())
        .compose(Counter::get)
        .map(count -> rc.session().put("logouts", count));
  }

  /** Add it to the routes that need a user. */
  void checkLogin(RoutingContext rc) {
    Session session = rc.session();
    logouts(rc.user().subject())
        .compose(Counter::get)
        .onFailure(rc::fail)
        .onSuccess(
            count -> {
              if (count.equals(session.data().getOrDefault("logouts", 0L))) {
                rc.next();
              } else {
                rc.userContext().logout("/");
              }
            });
  }

  private Future<Counter> logouts(String user) {
    return gossip.sharedData().getCounter("logouts:" + user);
  }
  // end::everywhere[]
}
