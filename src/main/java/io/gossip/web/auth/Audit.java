package io.gossip.web.auth;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.HttpRoute;
import io.gossip.config.input.JsonText;
import io.gossip.config.input.OptionRule;
import io.gossip.config.input.TextFile;
import io.gossip.web.http.MountedRequest;
import io.gossip.web.http.PathGuard;
import io.gossip.web.http.Source;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.PlatformHandler;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Creates an audit entry for each HTTP action, including refused ones, and for each listing of the
 * keys. An entry has the user, the address, the target and the outcome. It omits the rest of the
 * request, which may contain secrets.
 */
public final class Audit implements PlatformHandler {
  public static final String LOGGER = "gossip.audit";

  /** The route that is called with POST but changes nothing. */
  public static final String EXPLAIN = "film/explain";

  private static final String WHO = "gossip.audit.who";
  private static final String GUARDED = "gossip.audit.guarded";
  private static final String OMITTED = "gossip.audit.omitted";
  private static final String ABOUT = "gossip.audit.about";
  private static final String OUTCOME = "gossip.audit.outcome";
  private static final String NOBODY = "-";
  private static final int LONGEST = 128;

  /** How long the entry of a refused request waits for the body that names its target. */
  private static final long BODY_WAIT_MILLIS = 1_000;

  /** Excludes capitals and digits, so that a key or token pasted into the path is never logged. */
  private static final Pattern ACTION =
      Pattern.compile("/api(?:/v1)?/([a-z-]{1,16})(/[a-z]{1,8})?(/.*)?");

  private static final Pattern PLAIN = Pattern.compile("[\\w.:@/\\[\\],%+-]+");

  private final Source source;
  private final Consumer<AuditEntry> trail;

  /** Creates a handler that passes each entry to {@code trail}. */
  public Audit(Source source, Consumer<AuditEntry> trail) {
    this.source = source;
    this.trail = trail;
  }

  @Override
  public void handle(RoutingContext rc) {
    String action = action(rc);
    if (!action.isEmpty()) {
      // The end handler also runs if the client disconnects, because the action may still take
      // effect.
      long at = System.currentTimeMillis();
      MountedRequest mounted = MountedRequest.of(rc);
      if (mounted == null) {
        Future<Buffer> body =
            AuditFacts.hasTarget(action)
                ? unclaimedBody(rc.request())
                : Future.succeededFuture(Buffer.buffer());
        rc.addEndHandler(done -> ended(rc, at, action, body));
      } else {
        mounted
            .ended()
            .onComplete(done -> ended(rc, at, action, Future.succeededFuture(mounted.body())));
      }
    }
    rc.next();
  }

  /** Notes that the request matches an existing action. */
  static void guarded(RoutingContext rc) {
    rc.put(GUARDED, true);
  }

  /** Creates no entry for this request. */
  static void omit(RoutingContext rc) {
    rc.put(OMITTED, true);
  }

  /** Notes the authenticated user. */
  static void who(RoutingContext rc, String user) {
    rc.put(WHO, user);
  }

  /** Notes the target of the action, if the body names one. */
  public static void about(RoutingContext rc, JsonObject body) {
    rc.put(ABOUT, AuditFacts.target(action(rc), body));
  }

  /** Notes the target of an action that is not an operation of the peer. */
  public static void target(RoutingContext rc, String target) {
    rc.put(ABOUT, target);
  }

  /** Notes the outcome of an action where the HTTP status does not show it. */
  public static void result(RoutingContext rc, AsyncResult<JsonObject> result) {
    rc.put(OUTCOME, AuditFacts.outcome(action(rc), result));
  }

  /**
   * Notes that a streamed response has begun. {@link #result} replaces this once it is complete.
   */
  public static void partial(RoutingContext rc) {
    rc.put(OUTCOME, "partial");
  }

  /**
   * The body of a request that is refused before a route reads it. A route that reads the body
   * replaces these handlers.
   */
  private static Future<Buffer> unclaimedBody(HttpServerRequest request) {
    Buffer body = Buffer.buffer();
    if (request.isEnded()) {
      return Future.succeededFuture(body);
    }
    Promise<Buffer> complete = Promise.promise();
    request
        .handler(
            chunk -> {
              if (body.length() <= HttpRoute.MAX_STATE_BYTES) {
                body.appendBuffer(chunk);
              }
            })
        .endHandler(end -> complete.tryComplete(body));
    return complete.future();
  }

  /** The requested action; empty for a request that changes nothing and reveals no secret. */
  private static String action(RoutingContext rc) {
    HttpServerRequest request = rc.request();
    // Routes match the normalized path, so /api/v1//leave is an action too.
    Matcher path =
        ACTION.matcher(PathGuard.isText(request.path()) ? rc.normalizedPath() : request.path());
    if (!path.matches()) {
      return "";
    }
    String action = path.group(1) + (path.group(2) == null ? "" : path.group(2));
    boolean reads =
        request.method().equals(HttpMethod.GET)
            || request.method().equals(HttpMethod.HEAD)
            || request.method().equals(HttpMethod.OPTIONS);
    return (reads && !action.equals("keys")) || action.equals(EXPLAIN) ? "" : action;
  }

  private void ended(RoutingContext rc, long at, String action, Future<Buffer> body) {
    if (rc.get(OMITTED) != null) {
      return;
    }
    int status = rc.response().headWritten() ? rc.response().getStatusCode() : 0;
    if (status == 405 || (status == 404 && rc.get(GUARDED) == null)) {
      return; // There is no such action.
    }
    if (!outcome(status).equals(AuditEntry.REFUSED) || rc.get(ABOUT) != null) {
      write(rc, at, action, status);
      return;
    }
    Promise<Void> ready = Promise.promise();
    ready.future().onComplete(withOrWithoutTarget -> write(rc, at, action, status));
    long timer = rc.vertx().setTimer(BODY_WAIT_MILLIS, late -> ready.tryComplete());
    body.map(sent -> JsonText.object(TextFile.decode(sent.getBytes())))
        .onComplete(
            json -> {
              rc.vertx().cancelTimer(timer);
              if (json.succeeded()) {
                about(rc, json.result());
              }
              ready.tryComplete();
            });
  }

  private void write(RoutingContext rc, long at, String action, int status) {
    String from = source.address(rc.request());
    String via = Source.remoteAddress(rc.request());
    trail.accept(
        new AuditEntry(
            at,
            shown(rc.get(WHO)),
            shown(from),
            from.equals(via) ? "" : via,
            action,
            shown(rc.get(ABOUT)),
            rc.get(OUTCOME, outcome(status)),
            status));
  }

  /** Formats an entry as a log line. */
  static String line(AuditEntry entry) {
    return ("user=" + quoted(entry.user()))
        + (" from=" + quoted(entry.from()))
        + (entry.via().isEmpty() ? "" : " via=" + entry.via())
        + (" action=" + entry.action())
        + (" about=" + quoted(entry.about()))
        + (" outcome=" + entry.outcome())
        + (" status=" + entry.status());
  }

  private static String outcome(int status) {
    return switch (status) {
      case 0 -> "unknown";
      case 401, 403, 415, 421, 429 -> AuditEntry.REFUSED;
      default -> status < 400 ? "done" : "failed";
    };
  }

  /** Sanitizes a client's text: it is shortened, and loses control characters and keys. */
  private static String shown(@Nullable Object value) {
    String text = value == null ? "" : OptionRule.shown(value);
    String brief = text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
    return brief.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
  }

  /** Quotes a value, so that it cannot imitate another field. */
  private static String quoted(String text) {
    if (text.isEmpty()) {
      return NOBODY;
    }
    return PLAIN.matcher(text).matches() ? text : '"' + text.replaceAll("[\"\\\\]", "?") + '"';
  }
}
