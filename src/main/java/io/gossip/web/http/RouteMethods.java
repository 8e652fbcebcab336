package io.gossip.web.http;

import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.HEAD;

import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import java.util.Set;
import java.util.TreeSet;

/** The HTTP methods that routes accept. */
public final class RouteMethods {
  private RouteMethods() {}

  /** Lets every GET route accept HEAD too, which monitoring tools use. */
  public static void headLikeGet(Router router) {
    for (Route route : router.getRoutes()) {
      Set<HttpMethod> methods = route.methods();
      if (methods != null && methods.contains(GET)) {
        route.method(HEAD);
      }
    }
  }

  /** The methods for the {@code Allow} header of a path, in order. */
  static Set<String> allowed(Router router, String path) {
    Set<String> names = new TreeSet<>();
    for (Route route : router.getRoutes()) {
      if (route.methods() != null && leadsTo(route.getPath(), path)) {
        route.methods().forEach(method -> names.add(method.name()));
      }
    }
    return names;
  }

  private static boolean leadsTo(String pattern, String path) {
    String[] wanted = pattern.split("/", -1);
    String[] given = path.split("/", -1);
    boolean fits = wanted.length == given.length;
    for (int i = 0; fits && i < wanted.length; i++) {
      fits = wanted[i].startsWith(":") || wanted[i].equals(given[i]);
    }
    return fits;
  }
}
