package examples;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;

/** The shortest use of each call for web applications. */
final class WebCalls {
  private WebCalls() {}

  static void sessions(Gossip gossip, Router router) {
    // tag::sessions[]
    router.route().handler(gossip.sessionHandler());
    // end::sessions[]
  }

  static Future<Boolean> allows(Gossip gossip, String user) {
    // tag::limit[]
    return gossip.increment("rate:" + user, 60_000).map(count -> count <= 100);
    // end::limit[]
  }
}
