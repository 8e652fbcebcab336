package io.gossip.integration.cluster.eventbus;

import io.gossip.harness.Processes;
import io.gossip.integration.cluster.ClusteredBusOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** An authority and the node certificates that it signs, made by the JDK's keytool. */
public final class BusCertificates {
  static final String AUTHORITY = "authority";
  static final String PASSWORD = "changeit";

  private final Path folder;
  private final Path store;

  /** Creates an authority that is valid from 200 days ago until 200 days from now. */
  public BusCertificates(Path folder) throws Exception {
    this.folder = folder;
    this.store = folder.resolve("all.p12");
    generate(AUTHORITY, "-startdate -200d -validity 400 -ext bc:c");
  }

  /** Adds a certificate that is valid from 100 days ago until {@code daysLeft} from now. */
  public BusCertificates add(String name, int daysLeft) throws Exception {
    generate(name, "-startdate -100d -validity " + (100 + daysLeft) + " -signer " + AUTHORITY);
    return this;
  }

  private void generate(String name, String arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(
        List.of(
            "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -alias %s -dname CN=%s -storepass %s %s"
                .formatted(name, name, PASSWORD, arguments)
                .split(" ")));
    command.addAll(List.of("-keystore", store.toString()));
    Processes.runChecked(new ProcessBuilder(command), 60);
  }

  private KeyStore all() throws Exception {
    return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
  }

  X509Certificate certificate(String name) throws Exception {
    return (X509Certificate) all().getCertificate(name);
  }

  /** A key store of the given type with one key and its chain. */
  Buffer keyStore(String name, String type) throws Exception {
    char[] password = PASSWORD.toCharArray();
    KeyStore all = all();
    KeyStore one = KeyStore.getInstance(type);
    one.load(null, null);
    one.setKeyEntry(name, all.getKey(name, password), password, all.getCertificateChain(name));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    one.store(bytes, password);
    return Buffer.buffer(bytes.toByteArray());
  }

  PemTrustOptions trust(String name) throws Exception {
    return new PemTrustOptions()
        .addCertValue(Buffer.buffer(pem("CERTIFICATE", certificate(name).getEncoded())));
  }

  /** Writes a certificate and its key to a node's files, and returns mutual TLS with them. */
  public EventBusOptions install(String name, String node) throws Exception {
    Path certificate = folder.resolve(node + ".crt");
    Path key = folder.resolve(node + ".key");
    Files.writeString(certificate, pem("CERTIFICATE", certificate(name).getEncoded()));
    Files.writeString(
        key, pem("PRIVATE KEY", all().getKey(name, PASSWORD.toCharArray()).getEncoded()));
    return new EventBusOptions()
        .setSsl(true)
        .setClientAuth(ClientAuth.REQUIRED)
        .setKeyCertOptions(
            new PemKeyCertOptions().setCertPath(certificate.toString()).setKeyPath(key.toString()))
        .setTrustOptions(trust(AUTHORITY));
  }

  /** Writes {@code NAME.crt}, {@code NAME.key} and {@code ca.crt}, and returns their paths. */
  public ClusteredBusOptions section(String name) throws Exception {
    install(name, name);
    Path authority = folder.resolve("ca.crt");
    Files.writeString(authority, pem("CERTIFICATE", certificate(AUTHORITY).getEncoded()));
    return new ClusteredBusOptions()
        .setTlsCertificate(folder.resolve(name + ".crt").toString())
        .setTlsKey(folder.resolve(name + ".key").toString())
        .setTlsAuthorities(authority.toString());
  }

  private static String pem(String kind, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(kind, Base64.getMimeEncoder().encodeToString(content), kind);
  }
}
