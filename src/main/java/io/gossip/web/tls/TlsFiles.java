package io.gossip.web.tls;

import io.gossip.config.input.TextFile;
import io.gossip.web.WebOptions;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.JksOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PfxOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.UnrecoverableKeyException;
import java.util.List;
import java.util.Optional;

/**
 * Reads the server's TLS files completely, so that two reads can be compared. A renewal replaces
 * the files one by one, so a key and a certificate that do not match are rejected.
 */
public final class TlsFiles {
  private static final String PEM = "-----BEGIN ";
  private static final int JKS = 0xFEEDFEED;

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
    TlsFile certificate = new TlsFile("tlsCertificate", options.getTlsCertificate());
    TlsIdentity identity;
    if (certificate.content().toString(StandardCharsets.ISO_8859_1).contains(PEM)) {
      String keyFile = options.getTlsKey();
      TlsFile key = keyFile == null ? certificate : new TlsFile("tlsKey", keyFile);
      identity = certificate.identity(vertx, key);
      tls.setKeyCertOptions(certificate.keyCertOptions(key));
    } else {
      KeyCertOptions store = keyStore(certificate.content());
      identity = checkKeyStore(vertx, certificate, store);
      tls.setKeyCertOptions(store);
    }
    String authorities = options.getTlsClientAuthorities();
    if (authorities != null) {
      TlsFile trusted = new TlsFile("tlsClientAuthorities", authorities);
      trusted.authorities(vertx);
      tls.setTrustOptions(trusted.trustOptions()).setClientAuth(ClientAuth.REQUIRED);
    }
    return new Loaded(tls, identity.chain().stream().map(CertificateValidity::of).toList());
  }

  private KeyCertOptions keyStore(Buffer content) {
    String password = password();
    return content.length() > 4 && content.getInt(0) == JKS
        ? new JksOptions().setValue(content).setPassword(password)
        : new PfxOptions().setValue(content).setPassword(password);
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

  private TlsIdentity checkKeyStore(Vertx vertx, TlsFile file, KeyCertOptions store) {
    Optional<TlsIdentity> identity;
    try {
      identity = TlsIdentity.load(vertx, store);
    } catch (Exception e) {
      boolean password =
          e instanceof UnrecoverableKeyException
              || e.getCause() instanceof UnrecoverableKeyException;
      throw file.invalid(
          password
              ? "cannot be opened with the password in " + options.getTlsPasswordFile()
              : "is neither PEM nor a valid PKCS#12 or JKS key store",
          e);
    }
    if (identity.isEmpty()) {
      throw file.invalid("contains no RSA, EC or EdDSA private key", null);
    }
    if (!identity.get().matches()) {
      throw file.invalid("has a key that does not match its certificate", null);
    }
    return identity.get();
  }
}
