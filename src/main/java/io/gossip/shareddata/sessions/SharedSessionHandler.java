package io.gossip.shareddata.sessions;

import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Vert.x Web's handler, with a second cookie that names the member of a save that is still under
 * way. The next request waits for that member. Each member has its own cookie, because a browser
 * keeps only the last of overlapping responses. None is removed before it expires, because the
 * removal could overtake a later save.
 */
final class SharedSessionHandler implements SessionHandler {
  private static final String SAVING = ".saving.";
  private static final Pattern TAG = Pattern.compile("\\d{1,3}");

  private final SharedSessionStore store;
  private final SessionHandler delegate;
  private String name = DEFAULT_SESSION_COOKIE_NAME;
  private String path = DEFAULT_SESSION_COOKIE_PATH;
  private boolean secure = DEFAULT_COOKIE_SECURE_FLAG;
  private @Nullable CookieSameSite sameSite;
  private boolean cookieless;

  SharedSessionHandler(SharedSessionStore store) {
    this.store = store;
    this.delegate = SessionHandler.create(store);
  }

  @Override
  public void handle(RoutingContext context) {
    if (cookieless) {
      delegate.handle(context);
      return;
    }
    // These handlers run in reverse order, so this one follows the start of the save.
    context.addHeadersEndHandler(_ -> announceSave(context));
    HttpServerRequest request = context.request();
    Cookie session = request.getCookie(name);
    Set<Integer> tags = session == null ? Set.of() : savingMembers(request);
    if (session == null || tags.isEmpty()) {
      delegate.handle(context);
      return;
    }
    if (!request.isEnded()) {
      request.pause();
    }
    store
        .awaitSaves(session.getValue(), tags)
        .onComplete(
            _ -> {
              if (!request.isEnded()) {
                request.resume();
              }
              delegate.handle(context);
            });
  }

  private Set<Integer> savingMembers(HttpServerRequest request) {
    String prefix = name + SAVING;
    Set<Integer> tags = new HashSet<>();
    for (Cookie cookie : request.cookies()) {
      String tag =
          cookie.getName().startsWith(prefix) ? cookie.getName().substring(prefix.length()) : "";
      if (TAG.matcher(tag).matches()) {
        tags.add(Integer.valueOf(tag));
      }
    }
    return tags;
  }

  private void announceSave(RoutingContext context) {
    if (context.session() instanceof SharedSession session && session.hasPendingChange()) {
      context
          .response()
          .addCookie(
              Cookie.cookie(name + SAVING + store.tag(), "1")
                  .setMaxAge(PendingSaves.WAIT_MILLIS / 1_000)
                  .setPath(path)
                  .setSecure(secure)
                  .setSameSite(sameSite)
                  .setHttpOnly(true));
    }
  }

  @Override
  public SessionHandler setSessionCookieName(String name) {
    delegate.setSessionCookieName(name);
    this.name = name;
    return this;
  }

  @Override
  public SessionHandler setSessionCookiePath(String path) {
    delegate.setSessionCookiePath(path);
    this.path = path;
    return this;
  }

  @Override
  public SessionHandler setCookieSecureFlag(boolean secure) {
    delegate.setCookieSecureFlag(secure);
    this.secure = secure;
    return this;
  }

  @Override
  public SessionHandler setCookieSameSite(CookieSameSite sameSite) {
    delegate.setCookieSameSite(sameSite);
    this.sameSite = sameSite;
    return this;
  }

  @Override
  public SessionHandler setCookieless(boolean cookieless) {
    delegate.setCookieless(cookieless);
    this.cookieless = cookieless;
    return this;
  }

  @Override
  public SessionHandler setSessionTimeout(long timeout) {
    delegate.setSessionTimeout(timeout);
    return this;
  }

  @Override
  public SessionHandler setNagHttps(boolean nag) {
    delegate.setNagHttps(nag);
    return this;
  }

  @Override
  public SessionHandler setCookieHttpOnlyFlag(boolean httpOnly) {
    delegate.setCookieHttpOnlyFlag(httpOnly);
    return this;
  }

  @Override
  public SessionHandler setMinLength(int minLength) {
    delegate.setMinLength(minLength);
    return this;
  }

  @Override
  public SessionHandler setLazySession(boolean lazy) {
    delegate.setLazySession(lazy);
    return this;
  }

  @Override
  public SessionHandler setCookieMaxAge(long maxAge) {
    delegate.setCookieMaxAge(maxAge);
    return this;
  }

  @Override
  public SessionHandler setSigningSecret(String secret) {
    delegate.setSigningSecret(secret);
    return this;
  }

  @Override
  public Future<Void> flush(RoutingContext context, boolean ignoreStatus) {
    return delegate.flush(context, ignoreStatus);
  }

  @Override
  public Session newSession(RoutingContext context) {
    return delegate.newSession(context);
  }

  @Override
  public Future<Void> setUser(RoutingContext context, User user) {
    return delegate.setUser(context, user);
  }
}
