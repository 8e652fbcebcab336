package io.gossip.web.http;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/**
 * The data that accompanies a request from an application's router to the dashboard's.
 *
 * @param uri the path below the mount point, and the query
 * @param body the request body; may be truncated if it exceeds every action's limit, and is empty
 *     if it is left for {@link RequestBodies#upload}
 * @param responseHeaders headers that the application's handlers have set
 * @param ended completes on the dashboard's context when the response ends or the client
 *     disconnects; an end handler on our routing context would replace the application's
 * @param onEventStream to be run once the response has become an event stream, which must not
 *     outlast the application's verticle
 */
public record MountedRequest(
    String uri, Buffer body, MultiMap responseHeaders, Future<Void> ended, Runnable onEventStream) {
  private static final String KEY = "gossip.mounted";

  /** Returns {@code null} for a request to {@code WebVerticle}. */
  public static @Nullable MountedRequest of(RoutingContext rc) {
    return rc.get(KEY);
  }

  public void attachTo(RoutingContext rc) {
    rc.put(KEY, this);
  }
}
