package io.gossip.web.tls;

import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;

/** A private key and its certificate chain, as Vert.x has loaded them. */
public final class TlsIdentity {
  private static final List<String> KEY_TYPES = List.of("RSA", "EC", "EdDSA");

  private final X509KeyManager keys;
  private final String alias;

  private TlsIdentity(X509KeyManager keys, String alias) {
    this.keys = keys;
    this.alias = alias;
  }

  /** Returns empty if the options have no RSA, EC or EdDSA key. */
  static Optional<TlsIdentity> load(Vertx vertx, KeyCertOptions options) throws Exception {
    for (KeyManager manager : options.getKeyManagerFactory(vertx).getKeyManagers()) {
      for (String type : KEY_TYPES) {
        if (manager instanceof X509KeyManager keys && keys.getServerAliases(type, null) != null) {
          return Optional.of(new TlsIdentity(keys, keys.getServerAliases(type, null)[0]));
        }
      }
    }
    return Optional.empty();
  }

  public KeyManager keyManager() {
    return keys;
  }

  /** The key's certificate, followed by its issuers. */
  public List<X509Certificate> chain() {
    return List.of(keys.getCertificateChain(alias));
  }

  /**
   * Whether the key belongs to the certificate. Vert.x does not check this, so a server with the
   * wrong key would start, and then fail every handshake.
   */
  boolean matches() {
    PrivateKey key = keys.getPrivateKey(alias);
    String algorithm =
        switch (key.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> key.getAlgorithm();
        };
    byte[] text = "key check".getBytes(StandardCharsets.UTF_8);
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      signature.update(text);
      byte[] signed = signature.sign();
      signature.initVerify(chain().getFirst().getPublicKey());
      signature.update(text);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // The keys differ in type or size.
    }
  }
}
