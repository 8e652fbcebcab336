package io.gossip.web;

import io.gossip.harness.Processes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;

/**
 * A self-signed certificate for this machine, created by the JDK's keytool.
 *
 * @param store a PKCS#12 file with the certificate and its key
 * @param password the file with that store's password
 * @param certificate a PEM file
 * @param key a PEM file
 */
public record TestCertificate(Path store, Path password, Path certificate, Path key) {
  private static final String PASSWORD = "changeit";

  /** Creates one, in files that start with the name. */
  public static TestCertificate in(Path folder, String name) throws Exception {
    return in(folder, name, "+0d");
  }

  /** Creates one that is valid for 90 days from a start such as {@code -100d}. */
  public static TestCertificate in(Path folder, String name, String start) throws Exception {
    Path store = folder.resolve(name + ".p12");
    ProcessBuilder keytool =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair",
            "-alias",
            "own",
            "-keyalg",
            "EC",
            "-dname",
            "CN=" + name,
            "-startdate",
            start,
            "-ext",
            "san=ip:127.0.0.1,dns:localhost",
            "-storetype",
            "PKCS12",
            "-keystore",
            store.toString(),
            "-storepass",
            PASSWORD);
    Processes.runChecked(keytool, 60);
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return new TestCertificate(
        store,
        Files.writeString(folder.resolve(name + ".password"), PASSWORD + "\n"),
        pem(folder.resolve(name + ".pem"), "CERTIFICATE", keys.getCertificate("own").getEncoded()),
        pem(
            folder.resolve(name + ".key"),
            "PRIVATE KEY",
            keys.getKey("own", PASSWORD.toCharArray()).getEncoded()));
  }

  private static Path pem(Path file, String kind, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder().encodeToString(content);
    return Files.writeString(
        file, "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
  }
}
