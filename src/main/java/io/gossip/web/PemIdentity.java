package io.gossip.web;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.X509KeyManager;

/**
 * A private key and its certificate chain, read from PEM text. The server and the command line
 * share this reader, so that both name the same problems. Messages never include file content.
 *
 * @param key the private key
 * @param chain the key's certificate, followed by its issuers
 */
public record PemIdentity(PrivateKey key, List<X509Certificate> chain) {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  /** Copies the chain. */
  public PemIdentity {
    chain = List.copyOf(chain);
  }

  /**
   * PEM text and its origin.
   *
   * @param option the option or flag that names the file
   * @param file the path, for messages
   * @param text the content
   */
  public record Source(String option, String file, String text) {
    private IllegalArgumentException invalid(String problem) {
      return new IllegalArgumentException(option + ": " + file + " " + problem);
    }

    private List<MatchResult> blocks(String labelSuffix) {
      return BLOCK.matcher(text).results().filter(b -> b.group(1).endsWith(labelSuffix)).toList();
    }

    @Override
    public String toString() {
      return option + " " + file;
    }
  }

  /**
   * Reads a chain and an unencrypted PKCS#8, PKCS#1 or SEC1 key.
   *
   * @throws IllegalArgumentException naming the option, the file, the problem and its remedy
   */
  public static PemIdentity read(Source certificates, Source key) {
    List<X509Certificate> chain = certificates(certificates);
    PrivateKey privateKey = privateKey(key, chain, certificates);
    if (chain.stream().noneMatch(certificate -> matches(privateKey, certificate))) {
      throw mismatch(certificates, key);
    }
    if (!matches(privateKey, chain.get(0))) {
      throw certificates.invalid(
          "lists its chain in the wrong order; put the certificate of the private key first,"
              + " followed by its issuers");
    }
    for (int i = 1; i < chain.size(); i++) {
      if (!chain.get(i - 1).getIssuerX500Principal().equals(chain.get(i).getSubjectX500Principal())
          || chain.indexOf(chain.get(i)) < i) {
        throw certificates.invalid(
            "has a broken chain at certificate %d; list each certificate once, followed by its issuer"
                .formatted(i + 1));
      }
    }
    return new PemIdentity(privateKey, chain);
  }

  /**
   * Reads all certificates of a file.
   *
   * @throws IllegalArgumentException if there is none, or if one is malformed
   */
  public static List<X509Certificate> certificates(Source source) {
    List<X509Certificate> found = new ArrayList<>();
    for (MatchResult block : source.blocks("CERTIFICATE")) {
      if (!block.group(1).equals("CERTIFICATE")) {
        continue;
      }
      try {
        found.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(decode(block))));
      } catch (CertificateException | IllegalArgumentException e) {
        throw source.invalid("contains a malformed certificate at position " + (found.size() + 1));
      }
    }
    if (found.isEmpty()) {
      throw source.invalid("contains no PEM certificate");
    }
    return found;
  }

  /** Whether a key belongs to a certificate. */
  public static boolean matches(PrivateKey key, X509Certificate certificate) {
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
      signature.initVerify(certificate.getPublicKey());
      signature.update(text);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // The keys differ in type or size.
    }
  }

  private static PrivateKey privateKey(
      Source source, List<X509Certificate> chain, Source certificates) {
    List<MatchResult> keys = source.blocks("PRIVATE KEY");
    if (keys.isEmpty()) {
      throw source.invalid("contains no PEM private key");
    }
    MatchResult block = keys.get(0);
    if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("Proc-Type:")) {
      throw source.invalid(
          "contains an encrypted private key; decrypt it with openssl pkey -in FILE -out NEW-FILE");
    }
    return switch (block.group(1)) {
      case "PRIVATE KEY" -> pkcs8(source, block);
      case "RSA PRIVATE KEY" -> traditional("RSA", source, block, chain, certificates);
      case "EC PRIVATE KEY" -> traditional("EC", source, block, chain, certificates);
      default -> throw unsupported(source, block.group(1).replace(" PRIVATE KEY", ""));
    };
  }

  private static PrivateKey pkcs8(Source source, MatchResult block) {
    for (String type : List.of("RSA", "EC", "EdDSA", "DSA", "RSASSA-PSS", "XDH")) {
      PrivateKey key;
      try {
        key = KeyFactory.getInstance(type).generatePrivate(new PKCS8EncodedKeySpec(decode(block)));
      } catch (GeneralSecurityException | IllegalArgumentException e) {
        continue; // Another type, or malformed.
      }
      if (!List.of("RSA", "EC", "EdDSA").contains(type)) {
        throw unsupported(source, type);
      }
      return key;
    }
    throw malformed(source);
  }

  /** The JDK cannot parse PKCS#1 or SEC1. Vert.x can, given a certificate of the same type. */
  private static PrivateKey traditional(
      String type,
      Source source,
      MatchResult block,
      List<X509Certificate> chain,
      Source certificates) {
    X509Certificate sameType =
        chain.stream()
            .filter(certificate -> certificate.getPublicKey().getAlgorithm().equals(type))
            .findFirst()
            .orElseThrow(() -> mismatch(certificates, source));
    try {
      String certificate =
          "-----BEGIN CERTIFICATE-----\n"
              + Base64.getMimeEncoder().encodeToString(sameType.getEncoded())
              + "\n-----END CERTIFICATE-----\n";
      X509KeyManager keys =
          (X509KeyManager)
              new PemKeyCertOptions()
                  .setCertValue(Buffer.buffer(certificate))
                  .setKeyValue(Buffer.buffer(block.group()))
                  .getKeyManagerFactory(null) // The instance is used only to resolve paths.
                  .getKeyManagers()[0];
      return keys.getPrivateKey(keys.getClientAliases(type, null)[0]);
    } catch (Exception e) {
      throw malformed(source);
    }
  }

  private static byte[] decode(MatchResult block) {
    return Base64.getMimeDecoder().decode(block.group(2));
  }

  public static IllegalArgumentException unsupported(Source key, String type) {
    return key.invalid("contains a key of the unsupported type " + type + "; use an RSA or EC key");
  }

  private static IllegalArgumentException malformed(Source key) {
    return key.invalid("contains a malformed private key, or one of an unknown type or curve");
  }

  private static IllegalArgumentException mismatch(Source certificates, Source key) {
    return certificates.invalid(
        "does not match the private key in "
            + key.file()
            + "; use the key that the certificate was issued for");
  }

  @Override
  public String toString() {
    return "PemIdentity[" + chain.get(0).getSubjectX500Principal() + "]";
  }
}
