package io.gossip.web.tls;

import io.gossip.isolation.Workers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads a renewed certificate without a restart. Files are compared by content, because
 * Kubernetes replaces them through a symbolic link. Open connections are unaffected. While the
 * files are invalid, the previous certificate stays in use.
 */
public final class TlsReload {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.web.TlsReload");

  private final Vertx vertx;
  private final TlsFiles files;
  private final HttpServer server;
  private final Clock clock;
  private TlsFiles.Loaded served;
  private String problem = "";
  private Optional<String> warned = Optional.empty();
  private boolean looking;

  public TlsReload(
      Vertx vertx, TlsFiles files, HttpServer server, TlsFiles.Loaded served, Clock clock) {
    this.clock = clock;
    this.vertx = vertx;
    this.files = files;
    this.server = server;
    this.served = served;
  }

  /** Checks the files periodically. The timer ends with the verticle. */
  public void start(long everyMillis) {
    warnAboutValidity();
    vertx.setPeriodic(everyMillis, timer -> look());
  }

  /** When the first certificate of the served chain expires. */
  public Instant expiry() {
    return CertificateValidity.expiry(served.chain());
  }

  /** Why clients reject the served chain now, or will do so soon. */
  public Optional<String> validityProblem() {
    return CertificateValidity.problem(served.chain(), clock.instant());
  }

  private void warnAboutValidity() {
    Optional<String> current = validityProblem();
    if (!current.equals(warned)) {
      current.ifPresent(LOG::warn);
      warned = current;
    }
  }

  private void look() {
    if (looking) {
      return; // a slow disk is still serving the previous check
    }
    looking = true;
    Workers.FILES
        .run(vertx, () -> files.read(vertx))
        .compose(this::serve)
        .andThen(checked -> warnAboutValidity())
        .onComplete(
            done -> {
              looking = false;
              problem = "";
            },
            failure -> {
              looking = false;
              failed(String.valueOf(failure.getMessage()));
            });
  }

  private Future<?> serve(TlsFiles.Loaded read) {
    if (read.equals(served)) {
      return Future.succeededFuture();
    }
    Instant now = clock.instant();
    CertificateValidity replacement = read.chain().get(0);
    if (served.chain().get(0).validAt(now) && !replacement.validAt(now)) {
      return Future.failedFuture(replacement.problem(now).orElseThrow());
    }
    return server
        .updateSSLOptions(read.options())
        .onSuccess(
            done -> {
              served = read;
              LOG.info("Reloaded the TLS certificate, which is valid until {}", expiry());
            });
  }

  /** Logs each problem once instead of at every check. */
  private void failed(String message) {
    if (!message.equals(problem)) {
      LOG.warn("Cannot reload the TLS certificate, keeping the previous one: {}", message);
    }
    problem = message;
  }
}
