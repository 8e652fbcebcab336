package io.gossip.web.auth;

import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/** Carries a token where a proxy or the application uses {@code Authorization} itself. */
final class TokenHeader {
  private static final String NAME = "x-gossip-token";

  private TokenHeader() {}

  static boolean isIn(HttpServerRequest request) {
    return request.headers().contains(NAME);
  }

  /** The request's credentials, in the format of an {@code Authorization} header. */
  static @Nullable String authorization(HttpServerRequest request) {
    String token = request.getHeader(NAME);
    return token == null ? request.getHeader("authorization") : "Bearer " + token;
  }
}
