package io.gossip.integration.cluster.eventbus;

import io.gossip.integration.cluster.eventbus.Diagnosis.Cause;
import io.gossip.member.internal.Printable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SSLEngineOptions;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * Connects to an event bus port as Vert.x does, to find out why probes fail. A probe itself only
 * times out, whatever happened to its connection.
 */
final class ConnectionCheck {
  /** Long enough for TCP to repeat a lost SYN. */
  private static final int CONNECT_MILLIS = 2_000;

  /** A proxy closes, and TLS 1.3 rejects a client's certificate, only after the connect. */
  private static final long LISTEN_MILLIS = 1_000;

  private static final int MAX_CAUSES = 10;
  private static final int MAX_ERROR_LENGTH = 160;

  private final Vertx vertx;
  private final NetClient client;
  private final boolean verified;

  ConnectionCheck(Vertx vertx, BusTls tls) {
    this.vertx = vertx;
    this.verified = tls.verified();
    NetClientOptions options = tls.clientOptions();
    // The computations of a TLS handshake would delay failure detection and Raft's heartbeats.
    SSLEngineOptions engine =
        Objects.requireNonNullElseGet(options.getSslEngineOptions(), JdkSSLEngineOptions::new);
    this.client =
        vertx.createNetClient(
            options
                .setSslEngineOptions(engine.setUseWorkerThread(true))
                .setReconnectAttempts(0)
                .setConnectTimeout(CONNECT_MILLIS)
                .setSslHandshakeTimeout(CONNECT_MILLIS)
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS));
  }

  /** Never fails. */
  Future<Diagnosis> run(String host, int port) {
    return client
        .connect(port, host)
        .compose(this::listen, failure -> Future.succeededFuture(explain(failure, Cause.LOCAL)));
  }

  private Future<Diagnosis> listen(NetSocket socket) {
    Promise<Diagnosis> result = Promise.promise();
    try {
      // The other node needs a valid certificate for its replies, even if this side trusts all.
      if (verified && socket.peerCertificates().get(0) instanceof X509Certificate certificate) {
        certificate.checkValidity();
      }
    } catch (CertificateException | SSLException e) {
      result.complete(explain(e, Cause.TLS));
    }
    socket.exceptionHandler(failure -> result.tryComplete(explain(failure, Cause.DROPPED)));
    socket.closeHandler(closed -> result.tryComplete(new Diagnosis(Cause.DROPPED, "")));
    vertx.setTimer(LISTEN_MILLIS, due -> result.tryComplete(new Diagnosis(Cause.SILENT, "")));
    return result.future().andThen(ended -> socket.close());
  }

  private static Diagnosis explain(Throwable failure, Cause otherwise) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable each = failure;
        each != null && chain.size() < MAX_CAUSES;
        each = each.getCause()) {
      chain.add(each);
    }
    Throwable root = chain.get(chain.size() - 1);
    String error = Printable.of(root.getMessage() == null ? root.toString() : root.getMessage());
    Cause cause = otherwise;
    if (root instanceof ConnectException
        || root instanceof NoRouteToHostException
        || failure instanceof UnknownHostException
        || error.contains("unreachable")) {
      cause = Cause.CLOSED_PORT;
    } else if (root instanceof CertificateExpiredException) {
      cause = Cause.EXPIRED;
    } else if (root instanceof ClosedChannelException || error.contains("Connection reset")) {
      return new Diagnosis(Cause.DROPPED, "");
    } else if (error.contains("handshake timed out")) {
      return new Diagnosis(Cause.SILENT, "");
    } else if (chain.stream().anyMatch(SSLException.class::isInstance)) {
      cause = Cause.TLS;
    }
    return new Diagnosis(cause, error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)));
  }
}
