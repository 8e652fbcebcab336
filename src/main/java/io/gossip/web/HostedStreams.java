package io.gossip.web;

import io.gossip.isolation.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Ends the event streams on an application's server before the verticle of that server stops, where
 * {@code HttpServer.shutdown} would wait for them. Confined to the dashboard's context.
 *
 * <p>Vert.x undeploys children before it stops their parent, so an empty child provides the signal.
 * {@code HttpConnection.shutdownHandler} would replace the application's own handler.
 */
@NullMarked
final class HostedStreams {
  private final Context dashboard;
  private final Map<String, Child> byDeployment = new HashMap<>();

  HostedStreams(Context dashboard) {
    this.dashboard = dashboard;
  }

  /**
   * Adds a stream that has begun. It ends at once if the verticle is already stopping.
   *
   * @param ended completes when the stream has ended for any reason
   */
  void add(HttpServerRequest request, Future<Void> ended) {
    Context server = ((HttpServerRequestInternal) request).context();
    HttpServerResponse stream = request.response();
    String deployment = server.deploymentID();
    if (deployment != null) {
      Child child = byDeployment.computeIfAbsent(deployment, id -> deployChild(server, id));
      child.streams.add(stream);
      ended.onComplete(done -> child.streams.remove(stream));
    }
  }

  private Child deployChild(Context server, String deployment) {
    Child child = new Child(deployment);
    Contexts.root(server)
        .runOnContext(
            turn -> server.owner().deployVerticle(child).onFailure(stopping -> child.endStreams()));
    return child;
  }

  private final class Child extends VerticleBase {
    private final String parent;
    private final Set<HttpServerResponse> streams = new HashSet<>();

    Child(String parent) {
      this.parent = parent;
    }

    @Override
    public Future<?> stop() {
      endStreams();
      return Future.succeededFuture();
    }

    /** Called on any thread. */
    void endStreams() {
      dashboard.runOnContext(
          turn -> {
            byDeployment.remove(parent, this);
            for (HttpServerResponse stream : List.copyOf(streams)) {
              if (!stream.ended() && !stream.closed()) {
                stream.end();
              }
            }
          });
    }
  }
}
