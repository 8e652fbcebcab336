package io.gossip.web.http;

import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SecurityPolicyHandler;

/** What every answer tells the browser: only our own files, in no frame, under no guessed type. */
public final class SecurityHeaders implements SecurityPolicyHandler {
  /**
   * The script in {@code index.html}. It is inline because no relative URL works before it runs.
   */
  private static final String TRAILING_SLASH_SCRIPT =
      "'sha256-cW6BqaWSIvaqThLK/NsZaTO4byv7MHpjdNBJZD3vePc='";

  /** {@code data:} is for the icons inside Pico's style sheet. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self' "
          + TRAILING_SLASH_SCRIPT
          + "; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  @Override
  public void handle(RoutingContext rc) {
    MultiMap headers = rc.response().headers();
    headers.set("content-security-policy", POLICY);
    headers.set("x-content-type-options", "nosniff");
    headers.set("referrer-policy", "no-referrer");
    headers.set("cross-origin-opener-policy", "same-origin");
    headers.set("cross-origin-resource-policy", "same-origin");
    headers.set("cache-control", "no-store");
    rc.next();
  }
}
