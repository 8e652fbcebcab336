package io.gossip.web.tls;

import io.gossip.bus.TextFile;
import io.gossip.web.PemIdentity;
import io.gossip.web.WebOptions;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.JksOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.PfxOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Reads the server's TLS files completely, so that two reads can be compared. A renewal replaces
 * the files one by one, so a key and a certificate that do not match are rejected.
 */
public final class TlsFiles {
  private static final long MAX_BYTES = 1 << 20;
  private static final String PEM = "-----BEGIN ";
  private static final int JKS = 0xFEEDFEED;
  private static final List<String> KEY_TYPES = List.of("RSA", "EC", "EdDSA");

  private final WebOptions options;

  public TlsFiles(WebOptions options) {
    this.options = options;
  }

  /** Whether the options enable HTTPS. */
  public static boolean wanted(WebOptions options) {
    return options.getTlsCertificate() != null;
  }

  /**
   * Checks the options without reading the files.
   *
   * @throws IllegalArgumentException if an option requires another
   */
  public static void checkTogether(WebOptions options) {
    if (wanted(options)) {
      return;
    }
    String alone =
        options.getTlsKey() != null
            ? "tlsKey"
            : options.getTlsPasswordFile() != null
                ? "tlsPasswordFile"
                : options.getTlsClientAuthorities() != null ? "tlsClientAuthorities" : "";
    if (!alone.isEmpty()) {
      throw new IllegalArgumentException(alone + " requires tlsCertificate, which is not set");
    }
  }

  /**
   * The content of the files.
   *
   * @param options equal to an earlier result if no file has changed
   * @param chain the validity of the server's certificate, followed by that of its issuers
   */
  public record Loaded(ServerSSLOptions options, List<CertificateValidity> chain) {}

  /**
   * Reads the files. Blocks.
   *
   * @throws IllegalArgumentException naming the option, the file and what is wrong
   */
  public Loaded read(Vertx vertx) {
    ServerSSLOptions tls = new ServerSSLOptions();
    // HTTP/1.1 only, because the Host and Origin checks rely on its headers.
    tls.setUseAlpn(false);
    KeyCertOptions own = ownKey();
    List<X509Certificate> chain =
        own instanceof PemKeyCertOptions pem ? checkPem(vertx, pem) : checkKeyStore(vertx, own);
    tls.setKeyCertOptions(own);
    String authorities = options.getTlsClientAuthorities();
    if (authorities != null) {
      Buffer content = content("tlsClientAuthorities", authorities);
      PemTrustOptions trusted = new PemTrustOptions().addCertValue(content);
      try {
        trusted.getTrustManagerFactory(vertx);
      } catch (Exception e) {
        PemIdentity.certificates(source("tlsClientAuthorities", authorities, content));
        throw invalid("tlsClientAuthorities", authorities, "must contain PEM certificates", e);
      }
      tls.setTrustOptions(trusted).setClientAuth(ClientAuth.REQUIRED);
    }
    return new Loaded(tls, chain.stream().map(CertificateValidity::of).toList());
  }

  private KeyCertOptions ownKey() {
    String file = options.getTlsCertificate();
    Buffer certificate = content("tlsCertificate", file);
    if (certificate.toString(StandardCharsets.ISO_8859_1).contains(PEM)) {
      String key = options.getTlsKey();
      return new PemKeyCertOptions()
          .setCertValue(certificate)
          .setKeyValue(key == null ? certificate : content("tlsKey", key));
    }
    String password = password();
    return certificate.length() > 4 && certificate.getInt(0) == JKS
        ? new JksOptions().setValue(certificate).setPassword(password)
        : new PfxOptions().setValue(certificate).setPassword(password);
  }

  private String password() {
    String file = options.getTlsPasswordFile();
    if (file == null) {
      throw new IllegalArgumentException(
          "tlsPasswordFile is required: "
              + options.getTlsCertificate()
              + " is not a PEM file, so it is read as a PKCS#12 or JKS key store");
    }
    try {
      return TextFile.read(Path.of(file)).lines().findFirst().orElse("");
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("tlsPasswordFile: " + e.getMessage(), e);
    }
  }

  /** Vert.x decides what can be served. {@link PemIdentity} explains what it cannot. */
  private List<X509Certificate> checkPem(Vertx vertx, PemKeyCertOptions pem) {
    Exception failure = null;
    try {
      Optional<PemIdentity> identity = identity(vertx, pem).filter(TlsFiles::matches);
      if (identity.isPresent()) {
        return identity.get().chain();
      }
    } catch (Exception e) {
      failure = e;
    }
    String file = options.getTlsCertificate();
    PemIdentity.Source chain = source("tlsCertificate", file, pem.getCertValue());
    PemIdentity.Source key =
        options.getTlsKey() == null
            ? chain
            : source("tlsKey", options.getTlsKey(), pem.getKeyValue());
    if (PemIdentity.read(chain, key).key() instanceof EdECPrivateKey edwards) {
      throw PemIdentity.unsupported(key, edwards.getParams().getName());
    }
    throw invalid(
        "tlsCertificate",
        file,
        "cannot be loaded; provide one certificate chain and one RSA or EC key",
        failure);
  }

  private List<X509Certificate> checkKeyStore(Vertx vertx, KeyCertOptions store) {
    String file = options.getTlsCertificate();
    Optional<PemIdentity> identity;
    try {
      identity = identity(vertx, store);
    } catch (Exception e) {
      boolean password =
          e instanceof UnrecoverableKeyException
              || e.getCause() instanceof UnrecoverableKeyException;
      throw invalid(
          "tlsCertificate",
          file,
          password
              ? "cannot be opened with the password in " + options.getTlsPasswordFile()
              : "is neither PEM nor a valid PKCS#12 or JKS key store",
          e);
    }
    if (identity.isEmpty()) {
      throw invalid("tlsCertificate", file, "contains no RSA, EC or EdDSA private key", null);
    }
    if (!matches(identity.get())) {
      throw invalid("tlsCertificate", file, "has a key that does not match its certificate", null);
    }
    return identity.get().chain();
  }

  private static Optional<PemIdentity> identity(Vertx vertx, KeyCertOptions own) throws Exception {
    for (KeyManager manager : own.getKeyManagerFactory(vertx).getKeyManagers()) {
      for (String type : KEY_TYPES) {
        if (manager instanceof X509KeyManager keys && keys.getServerAliases(type, null) != null) {
          String alias = keys.getServerAliases(type, null)[0];
          return Optional.of(
              new PemIdentity(keys.getPrivateKey(alias), List.of(keys.getCertificateChain(alias))));
        }
      }
    }
    return Optional.empty();
  }

  /** A server with the wrong key starts, and then fails every handshake. */
  private static boolean matches(PemIdentity identity) {
    return PemIdentity.matches(identity.key(), identity.chain().get(0));
  }

  private static PemIdentity.Source source(String option, String file, Buffer content) {
    return new PemIdentity.Source(option, file, content.toString(StandardCharsets.ISO_8859_1));
  }

  private static Buffer content(String option, String file) {
    Path path = Path.of(file);
    try {
      if (Files.size(path) > MAX_BYTES) {
        throw invalid(option, file, "is larger than the limit of " + MAX_BYTES + " bytes", null);
      }
      return Buffer.buffer(Files.readAllBytes(path));
    } catch (IOException e) {
      throw invalid(option, file, "cannot be read: " + TextFile.reason(path, e), e);
    }
  }

  /** No content is shown: it may be a key. */
  private static IllegalArgumentException invalid(
      String option, String file, String problem, @Nullable Exception cause) {
    return new IllegalArgumentException(option + ": " + file + " " + problem, cause);
  }
}
