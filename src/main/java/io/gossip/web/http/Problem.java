package io.gossip.web.http;

import io.gossip.bus.FailureCode;
import io.gossip.isolation.JsonFormat;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A failed request as {@code application/problem+json} (RFC 9457). */
public final class Problem {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.Problem");
  private static final int NOT_FOUND = 404;
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final List<Integer> BY_ROUTER = List.of(400, 406, 413, 415, 500);

  private Problem() {}

  /** Answers what no handler answered, and what handlers failed with. */
  public static void answerFailuresOf(Router router) {
    router.route().failureHandler(Problem::answer);
    BY_ROUTER.forEach(status -> router.errorHandler(status, Problem::answer));
    router.errorHandler(NOT_FOUND, rc -> answerUnrouted(router, rc));
    router.errorHandler(METHOD_NOT_ALLOWED, rc -> answerUnrouted(router, rc));
  }

  /** Vert.x forgets a route with another method once a later guard has matched the path. */
  private static void answerUnrouted(Router router, RoutingContext rc) {
    Set<String> allowed = RouteMethods.allowed(router, rc.request().path());
    if (allowed.isEmpty() || allowed.contains(rc.request().method().name())) {
      answer(rc);
    } else {
      rc.response().putHeader("allow", String.join(", ", allowed));
      send(rc, METHOD_NOT_ALLOWED, said(rc, METHOD_NOT_ALLOWED));
    }
  }

  private static void answer(RoutingContext rc) {
    Throwable failure = rc.failure();
    if (failure != null && statusOf(failure, rc.statusCode()) >= 500) {
      LOG.warn("{} {} failed", rc.request().method(), rc.request().path(), failure);
    }
    int status = failure == null ? rc.statusCode() : statusOf(failure, rc.statusCode());
    send(rc, status < 400 ? 500 : status, failure == null ? said(rc, status) : text(failure));
  }

  public static void send(RoutingContext rc, int status, String detail) {
    send(rc, status, detail, "");
  }

  private static void send(RoutingContext rc, int status, String detail, String tokenFile) {
    if (rc.response().ended() || rc.response().headWritten()) {
      if (MountedRequest.of(rc) == null) {
        rc.request().connection().close();
      } else if (!rc.response().ended()) {
        rc.response().reset(); // An HTTP/2 connection also carries the application's requests.
      }
      return;
    }
    write(rc.response(), status, detail, tokenFile);
  }

  /** Answers a request that could not be decoded, and so reaches no router. */
  public static void answerInvalid(HttpServerRequest request) {
    HttpServerResponse response = request.response().putHeader("connection", "close");
    Throwable cause = request.decoderResult().cause();
    if (cause instanceof TooLongHttpLineException) {
      int most = HttpServerOptions.DEFAULT_MAX_INITIAL_LINE_LENGTH;
      write(response, 414, "The request line must not exceed " + most + " bytes.", "");
    } else if (cause instanceof TooLongHttpHeaderException) {
      int most = HttpServerOptions.DEFAULT_MAX_HEADER_SIZE;
      write(response, 431, "Headers and cookies must not exceed " + most + " bytes.", "");
    } else {
      write(response, 400, "The request is not valid HTTP.", "");
    }
    request.connection().close();
  }

  private static void write(
      HttpServerResponse response, int status, String detail, String tokenFile) {
    JsonObject problem =
        new JsonObject()
            .put("type", "about:blank")
            .put("title", HttpResponseStatus.valueOf(status).reasonPhrase())
            .put("status", status)
            .put("detail", detail);
    if (!tokenFile.isEmpty()) {
      problem.put("tokenFile", tokenFile);
    }
    response
        .setStatusCode(status)
        .putHeader("content-type", "application/problem+json")
        .end(JsonFormat.buffer(problem));
  }

  public static void send(RoutingContext rc, Throwable failure) {
    if (failure instanceof AccessFailure login) {
      tellHow(rc, login);
      send(rc, login.status(), text(failure), login.tokenFile());
    } else {
      int status = statusOf(failure, 500);
      if (status == FailureCode.TOO_MANY.code()) {
        rc.response().putHeader("retry-after", "1");
      }
      send(rc, status, text(failure));
    }
  }

  /**
   * A browser would ask for a password itself, in a window of its own, if it were told of Basic.
   */
  private static void tellHow(RoutingContext rc, AccessFailure failure) {
    if (failure.status() == 401) {
      boolean page = rc.request().headers().contains("sec-fetch-site");
      String scheme = !failure.tokenFile().isEmpty() ? "Bearer" : page ? "Cookie" : "Basic";
      rc.response().putHeader("www-authenticate", scheme + " realm=\"gossip\", charset=\"UTF-8\"");
    }
    if (failure.retryAfterSeconds() > 0) {
      rc.response().putHeader("retry-after", String.valueOf(failure.retryAfterSeconds()));
    }
  }

  /** What went wrong, for people. */
  public static String text(Throwable failure) {
    if (failure instanceof HttpException http && http.getPayload() != null) {
      return http.getPayload();
    }
    String message = String.valueOf(failure.getMessage());
    boolean absent =
        failure instanceof ReplyException reply
            && reply.failureCode() == FailureCode.NOT_STARTED.code();
    if (!absent) {
      return message;
    }
    // A peer that answers says itself why it cannot.
    return (message.startsWith("no handler ")
            ? "The peer is not started: " + message
            : message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1))
        + ".";
  }

  private static int statusOf(Throwable failure, int otherwise) {
    if (failure instanceof HttpException http) {
      return http.getStatusCode();
    }
    if (failure instanceof AccessFailure login) {
      return login.status();
    }
    int status =
        failure instanceof ReplyException reply
            ? reply.failureCode()
            : failure instanceof IllegalArgumentException ? 400 : otherwise;
    return status >= 400 && status < 600 ? status : 500;
  }

  private static String said(RoutingContext rc, int status) {
    String asked = rc.request().method() + " " + rc.request().path();
    return switch (status) {
      case 404 -> asked + " was not found.";
      case 405 -> asked + " is not allowed.";
      case 413 -> RequestBodies.tooLarge(rc);
      default -> asked + " failed.";
    };
  }
}
