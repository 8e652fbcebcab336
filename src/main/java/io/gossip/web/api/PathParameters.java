package io.gossip.web.api;

import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.NullMarked;

/**
 * Reads path parameters. A path cannot hold every member name: clients and servers remove the
 * segments {@code .} and {@code ..} even if they are percent-encoded, and proxies may decode a
 * slash. Such a name is passed as {@code members/-?name=..} instead.
 */
@NullMarked
final class PathParameters {
  private static final String MEMBER = "name";
  private static final String IN_QUERY = "-";

  private PathParameters() {}

  static String get(RoutingContext rc, String parameter) {
    return parameter.equals(MEMBER) ? member(rc) : rc.pathParam(parameter);
  }

  static String member(RoutingContext rc) {
    String segment = rc.pathParam(MEMBER);
    return segment.equals(IN_QUERY)
        ? rc.queryParam(MEMBER).stream().findFirst().orElse(segment)
        : segment;
  }
}
