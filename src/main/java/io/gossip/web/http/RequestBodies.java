package io.gossip.web.http;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.HttpException;
import java.util.Objects;
import java.util.function.Consumer;

/** Reads request bodies and limits their size, even if an application has already read them. */
public final class RequestBodies {
  private static final int TIMEOUT = 408;
  private static final int TOO_LARGE = 413;
  private static final int SERVER_ERROR = 500;

  private static final String LIMIT = "gossip.bodyLimit";

  private RequestBodies() {}

  /** A handler that makes the body available to {@link #of}, or fails the request with 413. */
  public static Handler<RoutingContext> upTo(long bytes) {
    BodyHandler reader = BodyHandler.create(false).setBodyLimit(bytes);
    return rc -> {
      rc.put(LIMIT, bytes);
      MountedRequest mounted = MountedRequest.of(rc);
      if (mounted == null) {
        reader.handle(rc);
      } else if (mounted.body().length() > bytes) {
        rc.fail(TOO_LARGE);
      } else {
        rc.next();
      }
    };
  }

  /** The error detail for a request that has failed with 413. */
  static String tooLarge(RoutingContext rc) {
    Long limit = rc.get(LIMIT);
    return limit == null ? "The body is too large." : tooLarge(limit);
  }

  private static String tooLarge(long limit) {
    return "The body must not exceed " + limit + " bytes.";
  }

  /** The body that has been read; empty if there is none. */
  public static Buffer of(RoutingContext rc) {
    MountedRequest mounted = MountedRequest.of(rc);
    return mounted == null
        ? Objects.requireNonNullElseGet(rc.body().buffer(), Buffer::buffer)
        : mounted.body();
  }

  /**
   * Reads a large body after the route has admitted the request. Completes on the caller's context,
   * and fails if the body is too large, takes too long or is aborted.
   */
  public static Future<Buffer> upload(RoutingContext rc, int maxBytes, long seconds) {
    HttpServerRequest request = rc.request();
    HttpException tooLarge = new HttpException(TOO_LARGE, tooLarge(maxBytes));
    if (request.isEnded()) {
      return of(rc).length() > maxBytes
          ? Future.failedFuture(tooLarge)
          : Future.succeededFuture(of(rc));
    }
    String length = request.getHeader("content-length");
    if (length != null && Long.parseLong(length) > maxBytes) {
      return Future.failedFuture(tooLarge);
    }
    if (request.response().closed()) {
      return Future.failedFuture("the client disconnected");
    }
    Promise<Buffer> read = Promise.promise();
    Buffer body = Buffer.buffer();
    request
        .handler(
            chunk -> {
              if (body.length() + chunk.length() > maxBytes) {
                read.tryFail(tooLarge);
              } else {
                body.appendBuffer(chunk);
              }
            })
        .exceptionHandler(read::tryFail)
        .endHandler(end -> read.tryComplete(body));
    String late = "The body must arrive within " + seconds + " seconds.";
    long timer =
        rc.vertx().setTimer(seconds * 1000, due -> read.tryFail(new HttpException(TIMEOUT, late)));
    // A mounted dashboard receives the chunks on the application's context.
    Context caller = rc.vertx().getOrCreateContext();
    Promise<Buffer> result = Promise.promise();
    read.future()
        .onComplete(
            done -> {
              rc.vertx().cancelTimer(timer);
              if (!request.isEnded()) {
                request.handler(null).endHandler(null); // Releases the partial body.
              }
              caller.runOnContext(turn -> result.handle(done));
            });
    continueIfExpected(request);
    request.resume();
    return result.future();
  }

  /** Leaves an application's request unread for {@link #upload}; discards it if it is refused. */
  public static void defer(RoutingContext application) {
    Context context = application.vertx().getOrCreateContext();
    pause(application);
    application.addEndHandler(done -> context.runOnContext(turn -> resume(application)));
  }

  /** Holds back the body during an asynchronous check. HTTP/2 forbids this after the end. */
  public static void pause(RoutingContext rc) {
    if (!rc.request().isEnded()) {
      rc.request().pause();
    }
  }

  public static void resume(RoutingContext rc) {
    // The body of a mounted request has either been read or is deferred.
    if (!rc.request().isEnded() && MountedRequest.of(rc) == null) {
      rc.request().resume();
    }
  }

  /**
   * Reads a request to its end on the application's context. Unlike a {@link BodyHandler}, it
   * discards excess data without failing, so that the dashboard rejects and audits the request.
   */
  public static void read(RoutingContext application, long maxBytes, Consumer<Buffer> then) {
    HttpServerRequest request = application.request();
    if (!request.isEnded()) {
      collect(request, maxBytes, then);
    } else if (application.body().available() || !mayHaveBody(request)) {
      then.accept(of(application));
    } else {
      Problem.send(
          application,
          SERVER_ERROR,
          "The request body was discarded before it reached the dashboard. Add a BodyHandler before"
              + " the application's asynchronous handlers, or pause the request in them.");
    }
  }

  private static void continueIfExpected(HttpServerRequest request) {
    if (request.version() != HttpVersion.HTTP_1_0
        && "100-continue".equalsIgnoreCase(request.getHeader("expect"))) {
      request.response().writeContinue();
    }
  }

  private static void collect(HttpServerRequest request, long maxBytes, Consumer<Buffer> then) {
    continueIfExpected(request);
    Buffer body = Buffer.buffer();
    request
        .handler(
            chunk -> {
              if (body.length() <= maxBytes) {
                body.appendBuffer(chunk);
              }
            })
        .endHandler(end -> then.accept(body))
        .resume();
  }

  private static boolean mayHaveBody(HttpServerRequest request) {
    return request.method().equals(HttpMethod.POST)
        && !"0".equals(request.getHeader("content-length"));
  }
}
