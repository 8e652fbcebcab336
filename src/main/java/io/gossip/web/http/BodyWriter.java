package io.gossip.web.http;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/**
 * Writes a large response body one slice per event loop task, and respects backpressure. A single
 * write would copy the whole body for each client, and could block the event loop for seconds under
 * many concurrent downloads.
 */
public final class BodyWriter {
  public static final int SIZE = 64 * 1024;

  private final Context context;
  private final HttpServerResponse response;
  private final Buffer body;
  private int sent;
  private boolean full;

  private BodyWriter(Context context, HttpServerResponse response, Buffer body) {
    this.context = context;
    this.response = response;
    this.body = body;
  }

  /** Ends the response with a body, which other responses may share. */
  static void send(HttpServerRequest request, Buffer body) {
    HttpServerResponse response = request.response();
    response.putHeader(HttpHeaders.CONTENT_LENGTH, String.valueOf(body.length()));
    if (body.length() <= SIZE || request.method().equals(HttpMethod.HEAD)) {
      response.end(body);
      return;
    }
    BodyWriter pieces = new BodyWriter(Vertx.currentContext(), response, body);
    response.drainHandler(drained -> pieces.context.runOnContext(turn -> pieces.drained()));
    pieces.next();
  }

  private void drained() {
    if (full) {
      full = false;
      next();
    }
  }

  private void next() {
    if (response.closed() || response.ended()) {
      return;
    }
    int end = Math.min(sent + SIZE, body.length());
    Buffer piece = body.slice(sent, end);
    sent = end;
    if (end == body.length()) {
      response.end(piece);
      return;
    }
    response.write(piece);
    full = response.writeQueueFull();
    if (!full) {
      context.runOnContext(turn -> next());
    }
  }
}
