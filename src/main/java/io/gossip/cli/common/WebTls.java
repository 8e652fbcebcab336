package io.gossip.cli.common;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** How the commands speak TLS with an agent. The host's name is always checked. */
final class WebTls {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

  private static final char[] NO_PASSWORD = new char[0];

  private final SSLSocketFactory sockets;

  private WebTls(SSLSocketFactory sockets) {
    this.sockets = sockets;
  }

  /**
   * Reads the files of the flags; each may be {@code null}.
   *
   * @param authority whom we believe who the agent is; otherwise those that Java knows
   * @param certificate our own
   * @param key of our own; by default it stands in the same file
   * @throws WrongUsage naming the flag whose file cannot be used
   */
  static WebTls of(@Nullable String authority, @Nullable String certificate, @Nullable String key) {
    if (certificate == null && key != null) {
      throw new WrongUsage("--web-key needs --web-cert");
    }
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          certificate == null ? null : own(certificate, key),
          authority == null ? null : trusted(authority),
          null);
      return new WebTls(context.getSocketFactory());
    } catch (GeneralSecurityException | IOException e) {
      throw new WrongUsage("--web-ca, --web-cert and --web-key cannot be used: " + e.getMessage());
    }
  }

  SSLSocketFactory sockets() {
    return sockets;
  }

  private static TrustManager[] trusted(String file) throws GeneralSecurityException, IOException {
    KeyStore store = empty();
    List<Certificate> authorities = certificates("--web-ca", file);
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("ca" + i, authorities.get(i));
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static KeyManager[] own(String certificate, @Nullable String key)
      throws GeneralSecurityException, IOException {
    KeyStore store = empty();
    Certificate[] chain = certificates("--web-cert", certificate).toArray(new Certificate[0]);
    PrivateKey ours = key == null ? key("--web-cert", certificate) : key("--web-key", key);
    store.setKeyEntry("own", ours, NO_PASSWORD, chain);
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static List<Certificate> certificates(String flag, String file)
      throws GeneralSecurityException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> found = new ArrayList<>();
    for (byte[] each : blocks(flag, file, "CERTIFICATE")) {
      found.add(factory.generateCertificate(new ByteArrayInputStream(each)));
    }
    if (found.isEmpty()) {
      throw new WrongUsage(flag + " must name a file with certificates as PEM, was " + file);
    }
    return found;
  }

  private static PrivateKey key(String flag, String file) throws GeneralSecurityException {
    List<byte[]> keys = blocks(flag, file, "PRIVATE KEY");
    for (String algorithm : List.of("RSA", "EC", "EdDSA")) {
      Optional<PrivateKey> key = keys.size() == 1 ? key(algorithm, keys.get(0)) : Optional.empty();
      if (key.isPresent()) {
        return key.get();
      }
    }
    throw new WrongUsage(
        flag
            + " must name a file with one private key as PKCS#8 without a password, was "
            + file
            + " (openssl pkcs8 -topk8 -nocrypt makes one)");
  }

  /** Empty if it is a key of another kind. */
  private static Optional<PrivateKey> key(String algorithm, byte[] encoded)
      throws GeneralSecurityException {
    try {
      return Optional.of(
          KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded)));
    } catch (InvalidKeySpecException e) {
      return Optional.empty();
    }
  }

  /** The blocks of this name; others, and the text between them, are passed over. */
  private static List<byte[]> blocks(String flag, String file, String name) {
    List<byte[]> found = new ArrayList<>();
    try {
      String text = Files.readString(SettingText.file(file), StandardCharsets.ISO_8859_1);
      for (Matcher each = BLOCK.matcher(text); each.find(); ) {
        if (each.group(1).equals(name)) {
          found.add(Base64.getMimeDecoder().decode(each.group(2)));
        }
      }
      return found;
    } catch (IOException | IllegalArgumentException e) {
      throw new WrongUsage(flag + " must name a file that can be read, was " + file);
    }
  }
}
