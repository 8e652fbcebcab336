package io.gossip.web;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/**
 * The body of a large answer, of which each piece is sent in a turn of its own, and none before the
 * reader has taken most of the last ones. Written at once, the body is copied for each reader: a
 * few hundred recordings at a time have held up the event loop, and with it the peer, for seconds.
 */
final class Pieces {
  static final int SIZE = 64 * 1024;

  private final Context context;
  private final HttpServerResponse response;
  private final Buffer body;
  private int sent;
  private boolean full;

  private Pieces(Context context, HttpServerResponse response, Buffer body) {
    this.context = context;
    this.response = response;
    this.body = body;
  }

  /** Ends the answer to this request with a body, which may belong to other answers, too. */
  static void send(HttpServerRequest request, Buffer body) {
    HttpServerResponse response = request.response();
    response.putHeader(HttpHeaders.CONTENT_LENGTH, String.valueOf(body.length()));
    if (body.length() <= SIZE || request.method().equals(HttpMethod.HEAD)) {
      response.end(body);
      return;
    }
    Pieces pieces = new Pieces(Vertx.currentContext(), response, body);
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
