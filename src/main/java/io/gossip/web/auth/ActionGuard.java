package io.gossip.web.auth;

import io.gossip.isolation.Workers;
import io.gossip.web.http.Problem;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SecurityPolicyHandler;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets an action through as the option {@code actions} says. With {@code on} only if somebody has
 * logged in whose {@link Role} covers it. With {@code token}, either the {@link OwnerToken} or such
 * a login is required. Never from another site's page in a browser. The owner can read in any mode.
 */
public final class ActionGuard {
  private static final int FORBIDDEN = 403;
  private static final int UNSUPPORTED_TYPE = 415;
  private static final String OFF = "Actions are disabled (option actions).";

  private final String actions;
  private final Login login;
  private final OwnerToken owner;
  private final boolean application;
  private final ReaderCookie reader = new ReaderCookie();

  /**
   * Makes a guard.
   *
   * @param actions the option of that name
   * @param login who acts; {@code null} if there are no logins
   * @param owner the user who runs the peer
   */
  public ActionGuard(String actions, @Nullable Login login, OwnerToken owner) {
    this(actions, login, owner, false);
  }

  private ActionGuard(
      String actions, @Nullable Login login, @Nullable OwnerToken owner, boolean application) {
    this.application = application;
    this.actions = actions;
    this.login = login;
    this.owner = owner;
  }

  /**
   * A guard that accepts only an {@link ApplicationLogin}. Of the modes, only {@code off} applies.
   */
  public static ActionGuard forApplicationLogin(String actions) {
    return new ActionGuard(actions.equals("off") ? "off" : "on", null, null, true);
  }

  /** Guards what changes something. */
  public Route guard(Route route) {
    return guard(route, Role.OPERATOR);
  }

  /** The same for what only the owner or an admin may do. */
  public Route guardForOwner(Route route) {
    return guard(route, Role.ADMIN);
  }

  private Route guard(Route route, Role needed) {
    SecurityPolicyHandler acting =
        rc -> unlessRefused(rc, refusal(rc), () -> onlyJson(rc, () -> onlyWith(needed, rc)));
    return withSession(route).handler(acting);
  }

  /** The same for what is only read but secret: such requests have no content type. */
  public Route guardReading(Route route) {
    SecurityPolicyHandler reading =
        rc -> unlessRefused(rc, refusal(rc), () -> onlyWith(Role.ADMIN, rc));
    return withSession(route).handler(reading);
  }

  /** Whoever may act may see who has acted: names of users are no business of others. */
  public Route guardRecord(Route route) {
    SecurityPolicyHandler seeing =
        rc ->
            unlessRefused(
                rc,
                login == null && !application ? refusal(rc) : Optional.empty(),
                () -> onlyWith(Role.OPERATOR, rc));
    return withSession(route).handler(seeing);
  }

  /** The same for who wants to log in, which may be to read only. */
  Route guardLogin(Route route) {
    SecurityPolicyHandler before =
        rc -> unlessRefused(rc, refusalOfLogin(rc), () -> onlyJson(rc, rc::next));
    return withSession(route).handler(before);
  }

  /** Requires same-site JSON for a {@code POST} that only reads. Adds no access requirement. */
  public Route guardUpload(Route route) {
    SecurityPolicyHandler sameSite =
        rc -> {
          String refusal = crossSite(rc.request(), "Uploads");
          unlessRefused(rc, Optional.ofNullable(refusal), () -> onlyJson(rc, rc::next));
        };
    return route.handler(sameSite);
  }

  /**
   * What is no action: anybody who is known may look, if that is asked at all.
   *
   * @param advice is added to the refusal of a reader that has sent no credentials
   */
  public void guardLooking(Route route, MemberGuard member, String advice) {
    SecurityPolicyHandler looking =
        rc -> {
          Runnable admit =
              () -> {
                member.reveal(rc);
                rc.next();
              };
          if (proven(rc) || reader.isIn(rc.request())) {
            admit.run();
          } else {
            boolean advised =
                !rc.request().method().equals(HttpMethod.POST)
                    && TokenHeader.authorization(rc.request()) == null;
            whoever(rc, advised ? advice : "", caller -> admit.run());
          }
        };
    withSession(route).handler(looking);
  }

  /** Issues the {@link ReaderCookie} to the owner, and returns whether the client now has it. */
  boolean admitReader(RoutingContext rc) {
    if (proven(rc)) {
      reader.issue(rc.request());
      return true;
    }
    return reader.isIn(rc.request());
  }

  /** Asks again whether whoever has been let in to look may do so; yes if all may. */
  public Supplier<Future<Boolean>> stillLooks(RoutingContext rc) {
    if (application) {
      return ApplicationLogin.streamLease();
    }
    return login == null ? () -> Future.succeededFuture(true) : login.still(rc);
  }

  /** Makes {@link #who} work on a route. */
  Route withSession(Route route) {
    return login == null ? route : route.handler(login.sessions());
  }

  /** Why nobody may act from there; empty if that depends on who it is. */
  Optional<String> refusal(RoutingContext rc) {
    HttpServerRequest request = rc.request();
    return Optional.ofNullable(
        switch (actions) {
          case "off" -> OFF;
          case "on" -> crossSite(request, "Actions");
          // Another site cannot send the token, and a proxy may hide the page's own origin.
          default -> proven(rc) ? null : crossSite(request, "Actions");
        });
  }

  private @Nullable String crossSite(HttpServerRequest request, String what) {
    CrossSite rule = application ? CrossSite.HOST_ONLY : CrossSite.WITH_FORWARDED_HOST;
    return rule.refusal(request, what).orElse(null);
  }

  /** Why nobody may log in from there. */
  private Optional<String> refusalOfLogin(RoutingContext rc) {
    HttpServerRequest request = rc.request();
    return login == null ? refusal(rc) : Optional.ofNullable(crossSite(request, "Actions"));
  }

  /** See {@link OwnerToken#exec}. */
  Optional<String> containerExec() {
    return Optional.ofNullable(owner).flatMap(OwnerToken::exec);
  }

  /** Whether the start has logged a link that opens the dashboard. */
  boolean linkLogged() {
    return owner != null && owner.linkLogged();
  }

  /**
   * The file with the owner token. It does not wait for a disk that hangs, because a client needs
   * the token to read the finding about that disk.
   */
  Future<Optional<Path>> tokenFile(RoutingContext rc) {
    return owner == null
        ? Future.succeededFuture(Optional.empty())
        : Workers.FILES
            .run(rc.vertx(), () -> owner.file(rc.request().localAddress().port()))
            .timeout(1, TimeUnit.SECONDS)
            .otherwise(late -> owner.lastFile());
  }

  /** Whether the request has the owner token. */
  public boolean proven(RoutingContext rc) {
    return owner != null && owner.fits(TokenHeader.authorization(rc.request()));
  }

  /** Who asks: empty for an owner who may act; fails with a {@link LoginFailure}. */
  Future<Optional<Caller>> who(RoutingContext rc) {
    if (application) {
      return ApplicationLogin.callerOf(rc).map(Optional::of);
    }
    if (actions.equals("token") && proven(rc)) {
      return Future.succeededFuture(Optional.empty());
    }
    if (login != null) {
      return login.who(rc).map(Optional::of);
    }
    return tokenFile(rc).compose(file -> Future.failedFuture(LoginFailure.notTheOwner(file)));
  }

  private static void unlessRefused(RoutingContext rc, Optional<String> refusal, Runnable then) {
    Audit.guarded(rc);
    refusal.ifPresentOrElse(reason -> Problem.send(rc, FORBIDDEN, reason), then);
  }

  private static void onlyJson(RoutingContext rc, Runnable then) {
    if (json(rc.request().getHeader("content-type"))) {
      then.run();
    } else {
      Problem.send(rc, UNSUPPORTED_TYPE, "content-type must be application/json.");
    }
  }

  private void onlyWith(Role needed, RoutingContext rc) {
    whoever(
        rc,
        "",
        caller -> {
          Audit.who(rc, caller.map(Caller::name).orElse("owner"));
          Optional<Caller> refused = caller.filter(known -> !known.role().covers(needed));
          refused.ifPresentOrElse(
              known -> Problem.send(rc, LoginFailure.notAllowed(known, needed)), rc::next);
        });
  }

  private void whoever(RoutingContext rc, String advice, Consumer<Optional<Caller>> then) {
    RequestBodies.pause(rc); // the body has to wait for its handler
    who(rc)
        .onComplete(
            caller -> {
              RequestBodies.resume(rc);
              then.accept(caller);
            },
            problem -> {
              RequestBodies.resume(rc);
              Problem.send(
                  rc, problem instanceof LoginFailure refused ? refused.with(advice) : problem);
            });
  }

  private static boolean json(String contentType) {
    return contentType != null
        && contentType.split(";", 2)[0].trim().toLowerCase(Locale.ROOT).equals("application/json");
  }
}
