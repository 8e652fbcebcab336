package io.gossip.web.auth;

import io.gossip.config.input.Loopback;
import io.gossip.isolation.Workers;
import io.gossip.web.WebOptions;
import io.gossip.web.http.Source;
import io.gossip.web.http.TrustedProxies;
import io.gossip.web.tls.TlsFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.PlatformHandler;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.LocalSessionStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who asks: whom a trusted proxy names, or a session whose cookie no script reads and no other site
 * sends, or for scripts a token or HTTP Basic. There is a session only for who has logged in here.
 */
public final class Login {
  static final int MAX_SESSIONS = 1_000;

  /** Those who wait for their turn at a name that many guess at. */
  private static final int MAX_HELD = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.Login");
  private static final String COOKIE = "gossip-session-";
  private static final String USER = "user";
  private static final String SINCE = "since";
  private static final String HASH = "hash";
  private static final String BASIC = "basic ";
  private static final String BEARER = "bearer ";
  private static final String CALLER = "gossip.caller";
  private static final String PREPARED = "gossip.session";

  /** How long a session lasts without an action, and however busy it is. */
  public record Lifetime(long idleMillis, long longestMillis) {
    public static final Lifetime USUAL =
        new Lifetime(TimeUnit.MINUTES.toMillis(30), TimeUnit.HOURS.toMillis(12));
  }

  private final Vertx vertx;
  private final Users users;
  private final TrustedProxies proxies;
  private final Source source;
  private final @Nullable String userHeader;
  private final boolean passwords;
  private final String needed;
  private final Lifetime lifetime;
  private final String cookie;
  private final LocalSessionStore store;
  private final LoginLimit limit = new LoginLimit();
  private final UserLoginLimit names = new UserLoginLimit();
  private final SessionHandler plain;
  private final SessionHandler secure;
  private int held;

  /** Cookies know no ports: the name keeps apart the peers of one host. */
  private Login(Vertx vertx, Users users, WebOptions options, Lifetime lifetime, boolean mounted) {
    int port = mounted ? 0 : options.getPort();
    this.vertx = vertx;
    this.users = users;
    this.proxies = new TrustedProxies(options.getTrustedProxies());
    this.source = new Source(proxies);
    this.userHeader = options.getUserHeader();
    this.passwords = options.getUsers() != null;
    this.needed = guardsReading(options, mounted) ? "Login required." : "Actions require a login.";
    this.lifetime = lifetime;
    this.cookie = COOKIE + (port == 0 ? UUID.randomUUID() : port);
    this.store = LocalSessionStore.create(vertx, "gossip-sessions-" + UUID.randomUUID());
    this.plain = sessions(false);
    this.secure = sessions(true);
    if (mounted) {
      // Without a path, browsers send the cookie to our API only, not to the application's routes.
      plain.setSessionCookiePath(null);
      secure.setSessionCookiePath(null);
    }
  }

  /**
   * Whether reading needs credentials. A mounted dashboard has no port that a firewall could close.
   */
  public static boolean guardsReading(WebOptions options, boolean mounted) {
    return mounted || !options.getReading().equals("open");
  }

  /** Whether {@code /metrics} needs credentials too. A scraper cannot know the owner token. */
  public static boolean guardsMetrics(WebOptions options, boolean mounted) {
    return mounted || forReading(options);
  }

  /** Whether looking needs a login, too. */
  private static boolean forReading(WebOptions options) {
    return options.getReading().equals("login");
  }

  /**
   * Checks what can be said without a look at the file.
   *
   * @throws IllegalArgumentException if an option needs another
   */
  public static void checkTogether(WebOptions options) {
    boolean acting = options.getActions().equals("on");
    if (options.getUserHeader() != null && options.getTrustedProxies().isEmpty()) {
      throw new IllegalArgumentException(
          "userHeader requires trustedProxies; otherwise any client could send that header");
    }
    if (options.getUsers() == null
        && (acting || forReading(options) && options.getUserHeader() == null)) {
      throw new IllegalArgumentException(
          "users must be the path of a users file when "
              + (acting ? "actions is on" : "reading is login")
              + ", was null");
    }
  }

  /**
   * The login that the options ask for; empty if nothing needs one. Fails if the file of users is
   * missing or broken.
   */
  public static Future<Optional<Login>> open(
      Vertx vertx, WebOptions options, Lifetime lifetime, boolean mounted) {
    boolean hasUsers = options.getUsers() != null || options.getUserHeader() != null;
    boolean needed = !options.getActions().equals("off") || guardsReading(options, mounted);
    if (!hasUsers || !needed) {
      return Future.succeededFuture(Optional.empty());
    }
    if (!mounted && !Loopback.is(options.getHost()) && !TlsFiles.wanted(options)) {
      LOG.warn(
          "Accepting passwords without TLS on {}. Set tlsCertificate, or use a proxy that terminates TLS",
          options.getHost());
    }
    String file = options.getUsers();
    Users users = new Users(vertx, file == null ? null : Path.of(file));
    return Workers.FILES
        .run(vertx, users::check)
        .map(checked -> Optional.of(new Login(vertx, users, options, lifetime, mounted)))
        .onFailure(problem -> users.close());
  }

  private SessionHandler sessions(boolean overTls) {
    return SessionHandler.create(store)
        .setSessionCookieName(cookie)
        .setSessionTimeout(lifetime.idleMillis())
        .setLazySession(true)
        .setCookieHttpOnlyFlag(true)
        .setCookieSameSite(CookieSameSite.STRICT)
        .setCookieSecureFlag(overTls)
        .setNagHttps(false);
  }

  /** Has to come before anything that asks who acts. */
  PlatformHandler sessions() {
    return rc -> {
      if (rc.get(PREPARED) == null) { // A guard of reading may have been here.
        rc.put(PREPARED, true);
        (overTls(rc.request()) ? secure : plain).handle(rc);
      } else {
        rc.next();
      }
    };
  }

  /** Who asks, or a failure with a {@link LoginFailure}. */
  Future<Caller> who(RoutingContext rc) {
    Caller known = rc.get(CALLER);
    return known == null
        ? found(rc).onSuccess(caller -> rc.put(CALLER, caller))
        : Future.succeededFuture(known);
  }

  /** A proxy passes on what the browser has sent for it, so its own word counts first. */
  private Future<Caller> found(RoutingContext rc) {
    HttpServerRequest request = rc.request();
    List<String> named = userHeader == null ? List.of() : request.headers().getAll(userHeader);
    if (!named.isEmpty() && proxies.knowUsers(Source.remoteAddress(request))) {
      return byProxy(named);
    }
    String authorization = TokenHeader.authorization(request);
    if (authorization != null && is(BASIC, authorization)) {
      return basic(request, authorization);
    }
    // Another one is the owner's of some other peer, which a page has kept: it says nothing here.
    if (authorization != null && is(BEARER + TokenHash.PREFIX, authorization)) {
      return users
          .ofToken(authorization.substring(BEARER.length()).strip())
          .map(caller -> caller.orElseThrow(LoginFailure::wrongToken));
    }
    return request.getCookie(cookie) == null
        ? Future.failedFuture(needed())
        : ofSession(rc.session());
  }

  private Future<Caller> byProxy(List<String> named) {
    String name = named.get(0).strip();
    if (named.size() > 1 || !UsersFile.NAME.matcher(name).matches()) {
      return Future.failedFuture(LoginFailure.wrongHeader(userHeader));
    }
    return users.ofProxy(name).map(role -> new Caller(name, role, ""));
  }

  /** Asks the file again about who has been let in; yes if nobody had to say who they are. */
  Supplier<Future<Boolean>> still(RoutingContext rc) {
    Caller caller = rc.get(CALLER);
    return caller == null || caller.byProxy()
        ? () -> Future.succeededFuture(true)
        : () -> users.still(caller.name(), caller.hash()).map(Optional::isPresent);
  }

  /** What is currently wrong with the users file. */
  public Future<Optional<String>> problem() {
    return users.problem();
  }

  /** Whether somebody can log in here by a name and a password. */
  boolean withPasswords() {
    return passwords;
  }

  private LoginFailure needed() {
    return LoginFailure.needed(needed);
  }

  private Future<Caller> ofSession(Session session) {
    String user = session.get(USER);
    String hash = session.get(HASH);
    if (user == null || age(session) >= lifetime.longestMillis()) {
      // It may have been made just now, for a cookie that nobody gave out: nothing of it is kept.
      return ended(session);
    }
    return users
        .still(user, hash)
        .compose(
            role -> {
              if (role.isPresent()) {
                return Future.succeededFuture(new Caller(user, role.get(), hash));
              }
              LOG.info(
                  "Ended the session of {}: the user was removed or the password changed", user);
              return ended(session);
            });
  }

  private static long age(Session session) {
    return System.currentTimeMillis() - session.<Long>get(SINCE);
  }

  private Future<Caller> ended(Session session) {
    session.destroy();
    return Future.failedFuture(needed());
  }

  /** Begins a session; fails with a {@link LoginFailure}. */
  Future<String> begin(RoutingContext rc, String name, String password) {
    return check(rc.request(), name, password)
        .compose(user -> store.size().map(size -> begin(rc.session(), user, size)));
  }

  /** How many are logged in. */
  public Future<Integer> count() {
    return store.size();
  }

  private static String begin(Session session, User user, int others) {
    if (others >= MAX_SESSIONS) {
      session.destroy();
      throw LoginFailure.full();
    }
    // Whoever knew the id before must not know it afterwards.
    session.regenerateId();
    String name = user.subject();
    session.put(USER, name).put(SINCE, System.currentTimeMillis());
    session.put(HASH, user.attributes().getString(Users.HASH));
    return name;
  }

  /** Ends the session and says whose it was. */
  Optional<String> end(RoutingContext rc) {
    if (rc.request().getCookie(cookie) == null) {
      return Optional.empty();
    }
    String user = rc.session().get(USER);
    rc.session().destroy();
    return Optional.ofNullable(user);
  }

  public Future<Void> close() {
    store.close();
    return users.close();
  }

  private static boolean is(String scheme, String authorization) {
    return authorization.regionMatches(true, 0, scheme, 0, scheme.length());
  }

  private Future<Caller> basic(HttpServerRequest request, String authorization) {
    String text;
    try {
      byte[] bytes = Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
      text = new String(bytes, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(LoginFailure.wrongPassword());
    }
    int colon = text.indexOf(':');
    if (colon < 1) {
      return Future.failedFuture(LoginFailure.wrongPassword());
    }
    return check(request, text.substring(0, colon), text.substring(colon + 1))
        .compose(
            user -> {
              String hash = user.attributes().getString(Users.HASH);
              return users
                  .still(user.subject(), hash)
                  .map(role -> new Caller(user.subject(), role.orElseThrow(this::needed), hash));
            });
  }

  private Future<User> check(HttpServerRequest request, String name, String password) {
    String source = this.source.of(request);
    Optional<LoginFailure> refusal = refusal(source);
    if (refusal.isPresent()) {
      return Future.failedFuture(refusal.get());
    }
    long wait = names.waitMillis(name, source, now());
    if (wait == 0) {
      return checkNow(source, name, password);
    }
    if (held >= MAX_HELD) {
      return Future.failedFuture(LoginFailure.busy());
    }
    held++;
    return vertx
        .timer(wait, TimeUnit.MILLISECONDS)
        .onComplete(done -> held--)
        .compose(turn -> checkNow(source, name, password));
  }

  private Optional<LoginFailure> refusal(String source) {
    long wait = limit.waitMillis(source, now());
    return wait > 0
        ? Optional.of(LoginFailure.slow(wait))
        : users.busy() ? Optional.of(LoginFailure.busy()) : Optional.empty();
  }

  private Future<User> checkNow(String source, String name, String password) {
    Optional<LoginFailure> refusal = refusal(source); // of what came while this one waited
    if (refusal.isPresent()) {
      return Future.failedFuture(refusal.get());
    }
    boolean counted = limit.taken(source, now());
    return users
        .authenticate(new UsernamePasswordCredentials(name, password))
        .onSuccess(
            user -> {
              limit.succeeded(source);
              names.succeeded(name, source);
            })
        .onFailure(problem -> failed(problem, source, name, counted));
  }

  private void failed(Throwable problem, String source, String name, boolean counted) {
    if (problem instanceof LoginFailure failure && failure.wrong()) {
      names.failed(name, now());
      if (!counted) {
        limit.failed(source, now());
      }
    }
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  static boolean overTls(HttpServerRequest request) {
    return request.isSSL() || "https".equalsIgnoreCase(request.getHeader("x-forwarded-proto"));
  }
}
