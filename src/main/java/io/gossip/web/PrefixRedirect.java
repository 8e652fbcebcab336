package io.gossip.web;

import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.regex.Pattern;

/**
 * Makes the page's relative URLs work behind a proxy that strips a prefix. Such a proxy forwards
 * both {@code /prefix} and {@code /prefix/} as {@code /}, so a redirect that only added the slash
 * would loop.
 */
final class PrefixRedirect implements Handler<RoutingContext> {
  private static final int FOUND = 302;

  /** Excludes everything that a browser could read as another host, such as two leading slashes. */
  private static final Pattern LOCAL_PATH = Pattern.compile("(/[\\w~%-][\\w.~%:@+-]*){1,32}/?");

  @Override
  public void handle(RoutingContext rc) {
    String prefix = rc.request().getHeader("x-forwarded-prefix");
    if (prefix == null || !LOCAL_PATH.matcher(prefix).matches()) {
      rc.next();
      return;
    }
    String query = rc.request().query() == null ? "" : "?" + rc.request().query();
    String location = prefix + (prefix.endsWith("/") ? "" : "/") + PageBundle.INDEX + query;
    rc.response().setStatusCode(FOUND).putHeader("location", location).end();
  }
}
