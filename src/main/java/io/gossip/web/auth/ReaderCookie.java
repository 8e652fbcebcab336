package io.gossip.web.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.security.MessageDigest;
import java.util.UUID;

/**
 * Gives read access to a browser that has presented the owner token, because event streams and
 * links cannot send a header. Browsers also send a cookie to the host's other ports, so it is a
 * separate secret that permits no action.
 */
final class ReaderCookie {
  private final String secret = UUID.randomUUID().toString();

  /** Sets no path, so that the cookie applies to the API only, under any proxy's prefix. */
  void issue(HttpServerRequest request) {
    request
        .response()
        .addCookie(
            Cookie.cookie(name(request), secret)
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.STRICT)
                .setSecure(Login.overTls(request)));
  }

  boolean isIn(HttpServerRequest request) {
    Cookie given = request.getCookie(name(request));
    return given != null
        && MessageDigest.isEqual(given.getValue().getBytes(UTF_8), secret.getBytes(UTF_8));
  }

  private static String name(HttpServerRequest request) {
    return "gossip-reader-" + request.localAddress().port();
  }
}
