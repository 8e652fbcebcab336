package io.gossip.web.auth;

import io.gossip.bus.FailureCode;
import io.gossip.web.WebOptions;
import io.gossip.web.api.PeerRoutes;
import io.gossip.web.http.JsonResponse;
import io.gossip.web.http.Problem;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Who may act: tells a page so that it does not offer what would be refused, and logs people in.
 */
public final class SessionRoutes {
  /** A name and a password. */
  static final long MAX_BODY_BYTES = 8 * 1024;

  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  private final String actions;
  private final String reading;
  private final boolean closed;
  private final ActionGuard guard;
  private final Login login;

  /**
   * Makes the routes.
   *
   * @param closed whether reading needs credentials
   * @param guard what actions have to pass
   * @param login {@code null} if nothing needs one
   */
  public SessionRoutes(
      WebOptions options, boolean closed, ActionGuard guard, @Nullable Login login) {
    this.actions = options.getActions();
    this.reading = options.getReading();
    this.closed = closed;
    this.guard = guard;
    this.login = login;
  }

  public void mount(Router router, String api, MemberGuard member) {
    guard
        .withSession(router.get(api + "/session"))
        .handler(rc -> tell(rc).onSuccess(json -> send(rc, json, member)).onFailure(rc::fail));
    guard
        .guardLogin(router.post(api + "/login"))
        .handler(RequestBodies.upTo(MAX_BODY_BYTES))
        .handler(rc -> PeerRoutes.answer(rc, AuditedCommands.run(rc, this::begin)));
    guard
        .guardLogin(router.post(api + "/logout"))
        .handler(RequestBodies.upTo(MAX_BODY_BYTES))
        .handler(rc -> PeerRoutes.answer(rc, AuditedCommands.run(rc, this::end)));
  }

  private static void send(RoutingContext rc, JsonObject session, MemberGuard member) {
    if (TokenHeader.isIn(rc.request())) {
      session.put("tokenHeader", true);
    }
    if (session.getBoolean("mayRead")) {
      member.reveal(rc);
    } else {
      MemberGuard.releaseConnection(rc); // Another member may accept the credentials.
    }
    // A page that polls receives no heartbeat, and reads the peer's clock from this header.
    rc.response().putHeader("date", HTTP_DATE.format(Instant.now()));
    JsonResponse.sendShort(rc, session);
  }

  private Future<JsonObject> tell(RoutingContext rc) {
    boolean open = !closed || guard.admitReader(rc);
    String refusal = guard.refusal(rc).orElse(null);
    boolean helps = login != null && login.withPasswords() && (refusal == null || !open);
    JsonObject session =
        new JsonObject().put("actions", actions).put("reading", reading).put("login", helps);
    if (refusal != null && open) {
      return Future.succeededFuture(
          session.put("allowed", false).put("mayRead", true).put("reason", refusal));
    }
    return guard
        .who(rc)
        .map(
            who -> {
              who.ifPresent(caller -> tell(session, caller));
              session.put("mayRead", true).put("owner", refusal == null && covers(who, Role.ADMIN));
              return session.put("allowed", refusal == null && covers(who, Role.OPERATOR));
            })
        .map(told -> refusal == null ? told : told.put("reason", refusal))
        .recover(
            problem ->
                withFile(
                    rc,
                    session
                        .put("mayRead", open)
                        .put("allowed", false)
                        .put("reason", Problem.text(problem))));
  }

  private static boolean covers(Optional<Caller> who, Role needed) {
    return who.map(caller -> caller.role().covers(needed)).orElse(true);
  }

  /** Whom a proxy has logged in cannot log in or out here. */
  private static void tell(JsonObject session, Caller caller) {
    session.put("user", caller.name()).put("role", caller.role().text());
    if (caller.byProxy()) {
      session.put("login", false);
    }
    if (!caller.role().covers(Role.OPERATOR)) {
      session.put("reason", LoginFailure.why(caller, Role.OPERATOR));
    }
  }

  /** Where somebody finds what proves that they run this peer. */
  private Future<JsonObject> withFile(RoutingContext rc, JsonObject session) {
    if (guard.proven(rc)) {
      return Future.succeededFuture(session);
    }
    session.put("linkLogged", guard.linkLogged());
    guard.containerExec().ifPresent(exec -> session.put("containerExec", exec));
    return guard
        .tokenFile(rc)
        .map(
            file -> {
              file.ifPresent(path -> session.put("tokenFile", path.toString()));
              return session;
            });
  }

  private Future<JsonObject> begin(RoutingContext rc, JsonObject body) {
    onlyWithLogin();
    String user = text(body, "user");
    return login
        .begin(rc, user, text(body, "password"))
        .onSuccess(name -> Audit.who(rc, name))
        .map(name -> new JsonObject().put("user", name));
  }

  private Future<JsonObject> end(RoutingContext rc, JsonObject body) {
    onlyWithLogin();
    login.end(rc).ifPresent(name -> Audit.who(rc, name));
    return Future.succeededFuture(new JsonObject());
  }

  private void onlyWithLogin() {
    if (login == null || !login.withPasswords()) {
      throw FailureCode.CONFLICT.failure(
          "password login is not enabled: the option users is not set");
    }
  }

  /** The value is not shown: it may be a password. */
  private static String text(JsonObject body, String field) {
    if (body.getValue(field) instanceof String text && !text.isEmpty()) {
      return text;
    }
    throw FailureCode.BAD_REQUEST.failure(field + " must be a non-empty string");
  }
}
