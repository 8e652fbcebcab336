package io.gossip.cli.common;

import io.gossip.config.SettingText;
import io.gossip.web.tls.TlsFile;
import io.vertx.core.Vertx;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** The TLS settings with which commands connect to an agent. The host name is always verified. */
final class WebTls {
  private final SSLSocketFactory sockets;

  private WebTls(SSLSocketFactory sockets) {
    this.sockets = sockets;
  }

  /**
   * Reads the files that the flags name; each may be {@code null}.
   *
   * @param authority the trusted certificate authorities; by default, the JVM's trust store
   * @param certificate the client certificate
   * @param key its private key; by default, read from the certificate's file
   * @throws WrongUsage naming the flag whose file cannot be used
   */
  static WebTls of(@Nullable String authority, @Nullable String certificate, @Nullable String key) {
    if (certificate == null && key != null) {
      throw new WrongUsage("--web-key requires --web-cert");
    }
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      if (authority == null && certificate == null) {
        context.init(null, null, null);
      } else {
        load(context, authority, certificate, key);
      }
      return new WebTls(context.getSocketFactory());
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(String.valueOf(e.getMessage()));
    } catch (GeneralSecurityException e) {
      throw new WrongUsage(
          "cannot set up TLS from --web-ca, --web-cert and --web-key: " + e.getMessage());
    }
  }

  SSLSocketFactory sockets() {
    return sockets;
  }

  /** Vert.x reads PEM files only with an instance, whose start delays the command. */
  private static void load(
      SSLContext context,
      @Nullable String authority,
      @Nullable String certificate,
      @Nullable String key)
      throws GeneralSecurityException {
    Vertx vertx = SmallVertx.create(1);
    try {
      context.init(
          certificate == null ? null : own(vertx, certificate, key),
          authority == null
              ? null
              : file("--web-ca", authority).authorities(vertx).getTrustManagers(),
          null);
    } finally {
      vertx.close();
    }
  }

  private static KeyManager[] own(Vertx vertx, String certificate, @Nullable String key) {
    TlsFile chain = file("--web-cert", certificate);
    return new KeyManager[] {
      chain.identity(vertx, key == null ? chain : file("--web-key", key)).keyManager()
    };
  }

  private static TlsFile file(String flag, String path) {
    return new TlsFile(flag, SettingText.file(path).toString());
  }

  /** Why a handshake failed. The JDK mentions validity dates only in a nested cause. */
  static String reason(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        return "its certificate has expired, " + cause.getMessage();
      }
      if (cause instanceof CertificateNotYetValidException) {
        return "its certificate is not yet valid, " + cause.getMessage();
      }
    }
    return String.valueOf(failure.getMessage());
  }
}
