package io.gossip.web.auth;

import io.gossip.web.http.Source;
import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;
import java.util.Optional;

/**
 * Recognizes requests from another site's page. The browser's {@code Sec-Fetch-Site} decides,
 * because no script can set it and a proxy often changes {@code Host}. Browsers omit it over plain
 * HTTP, where {@code Origin} must name the requested host.
 */
enum CrossSite {
  /** For the dashboard's own logins, whose documented proxy sends {@code X-Forwarded-Host}. */
  WITH_FORWARDED_HOST("A proxy must keep that header, set X-Forwarded-Host, or use HTTPS."),

  /** For an application's login, whose CORS policy may let other sites send any header with it. */
  HOST_ONLY("A proxy must keep that header, or use HTTPS.");

  private final String remedy;

  CrossSite(String remedy) {
    this.remedy = remedy;
  }

  /**
   * Returns why the request is refused, or empty if it is not another site's.
   *
   * @param what the subject of the message, such as "Actions"
   */
  Optional<String> refusal(HttpServerRequest request, String what) {
    String site = request.getHeader("sec-fetch-site");
    if ("same-origin".equals(site)) {
      return Optional.empty();
    }
    if (site != null && !site.equals("none")) {
      return Optional.of("Cross-site " + what.toLowerCase(Locale.ROOT) + " are not allowed.");
    }
    return Optional.ofNullable(request.getHeader("origin"))
        .filter(origin -> !isOwn(origin, request))
        .map(
            origin ->
                "%s are not allowed from the origin %s, because the Host header is %s. %s"
                    .formatted(what, origin, Source.host(request), remedy));
  }

  /** Ignores the scheme, because a proxy may terminate TLS. */
  private boolean isOwn(String origin, HttpServerRequest request) {
    String host = origin.replaceFirst("(?i)^https?://", "");
    return host.equalsIgnoreCase(Source.host(request))
        || (this == WITH_FORWARDED_HOST
            && host.equalsIgnoreCase(request.getHeader("x-forwarded-host")));
  }
}
