package io.gossip.web.tls;

import io.gossip.config.input.TextFile;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A file of certificates or keys. The dashboard, the event bus and the command line all load PEM
 * files here, so that they accept the same ones. Each failure is an {@link
 * IllegalArgumentException} that names the option and the file, but no content.
 */
public final class TlsFile {
  private static final long MAX_BYTES = 1 << 20;

  private final String option;
  private final String file;
  private final Buffer content;

  /**
   * Reads the file. Blocks.
   *
   * @param option the option or flag that names it
   */
  public TlsFile(String option, String file) {
    this.option = option;
    this.file = file;
    Path path = Path.of(file);
    try {
      if (Files.size(path) > MAX_BYTES) {
        throw invalid("is larger than the limit of " + MAX_BYTES + " bytes", null);
      }
      content = Buffer.buffer(Files.readAllBytes(path));
    } catch (IOException e) {
      throw invalid("cannot be read: " + TextFile.reason(path, e), e);
    }
  }

  /** Loads this file as the PEM certificates of trusted authorities. */
  public TrustManagerFactory authorities(Vertx vertx) {
    try {
      return trustOptions().getTrustManagerFactory(vertx);
    } catch (Exception e) {
      throw invalid("contains no PEM certificate, or a malformed one", e);
    }
  }

  /** Loads this file as a PEM certificate chain, and checks that the key belongs to it. */
  public TlsIdentity identity(Vertx vertx, TlsFile key) {
    String failure =
        "cannot be loaded with the key in %s (%s); provide an unencrypted RSA or EC key, and its certificate followed by the issuers";
    Optional<TlsIdentity> identity;
    try {
      identity = TlsIdentity.load(vertx, keyCertOptions(key));
    } catch (Exception e) {
      throw invalid(failure.formatted(key.file, e.getMessage()), e);
    }
    if (identity.isEmpty()) {
      throw invalid(failure.formatted(key.file, "unsupported key type"), null);
    }
    if (!identity.get().matches()) {
      throw invalid(
          "does not match the private key in %s; use the key that the certificate was issued for"
              .formatted(key.file),
          null);
    }
    return identity.get();
  }

  Buffer content() {
    return content;
  }

  PemTrustOptions trustOptions() {
    return new PemTrustOptions().addCertValue(content);
  }

  PemKeyCertOptions keyCertOptions(TlsFile key) {
    return new PemKeyCertOptions().setCertValue(content).setKeyValue(key.content);
  }

  IllegalArgumentException invalid(String problem, @Nullable Exception cause) {
    return new IllegalArgumentException(option + ": " + file + " " + problem, cause);
  }
}
