package io.gossip.web;

import io.gossip.member.internal.Problem;
import io.gossip.web.auth.Login;
import io.gossip.web.tls.TlsReload;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Problems of the HTTP server that the peer cannot know: an invalid users file, and a certificate
 * that expires. Confined to the server's event loop.
 */
final class WebProblems {
  static final long CHECK_MILLIS = 2_000;
  private static final String ADVICE = "Correct or replace the file. The server reloads it.";

  private final @Nullable Login login;
  private @Nullable TlsReload certificate;
  private Optional<String> usersFile = Optional.empty();
  private Future<?> checking = Future.succeededFuture();

  WebProblems(@Nullable Login login) {
    this.login = login;
  }

  void watch(TlsReload certificate) {
    this.certificate = certificate;
  }

  /** Checks the users file in the background, so that a slow disk never delays a health check. */
  void check() {
    if (login != null && checking.isComplete()) {
      checking = login.problem().onSuccess(problem -> usersFile = problem);
    }
  }

  List<Problem> current() {
    Optional<String> tls = Optional.ofNullable(certificate).flatMap(TlsReload::validityProblem);
    return Stream.concat(usersFile.stream(), tls.stream())
        .map(
            text ->
                new Problem("web", "", false, "HTTP server problem", text, ADVICE, List.of(), 0))
        .toList();
  }

  /** Empty without TLS. */
  Optional<Instant> certificateExpiry() {
    return Optional.ofNullable(certificate).map(TlsReload::expiry);
  }
}
