package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.cli.Console;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.web.tls.TlsFiles;
import io.vertx.core.Vertx;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server and the command line accept the same OpenSSL files, and name the same problems. */
@Timeout(60)
@Slow
class TlsFormatsTest {
  private static final Vertx VERTX = Vertx.vertx();

  @TempDir private static Path folder;

  @BeforeAll
  static void generate() throws Exception {
    String request = "req -x509 -nodes -addext subjectAltName=IP:127.0.0.1 ";
    String ec = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 ";
    openssl(request + ec + "-subj /CN=ca -keyout ca.key -out ca.crt");
    String issued = request + "-CA ca.crt -CAkey ca.key ";
    openssl(issued + ec + "-subj /CN=ec -keyout ec.key -out ec.crt");
    openssl(issued + "-newkey rsa:2048 -subj /CN=rsa -keyout rsa.key -out rsa.crt");
    openssl(issued + "-newkey ed25519 -subj /CN=ed -keyout ed.key -out ed.crt");
    openssl("pkey -in rsa.key -traditional -out pkcs1.key");
    openssl("pkey -in ec.key -traditional -out sec1.key");
    openssl("pkey -in ec.key -aes128 -passout pass:secret -out encrypted.key");
    openssl("pkey -in rsa.key -traditional -aes128 -passout pass:secret -out legacy.key");
    openssl("pkcs12 -export -in ec.crt -inkey ec.key -passout pass:secret -out ec.p12");
    concatenate("chain.crt", "ec.crt", "ca.crt");
    concatenate("reversed.crt", "ca.crt", "ec.crt");
    concatenate("unrelated.crt", "ec.crt", "rsa.crt");
  }

  @AfterAll
  static void close() throws Exception {
    VERTX.close().await(20, TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @CsvSource({"rsa.crt,rsa.key", "rsa.crt,pkcs1.key", "chain.crt,sec1.key"})
  void clientAuthenticatesWithAKeyThatTheServerAccepts(String certificate, String key)
      throws Exception {
    FakePeer peer = new FakePeer(VERTX, key, "r");
    WebVerticle site =
        new WebVerticle(
            options(certificate, key).setAddress(key).setTlsClientAuthorities(file("ca.crt")));
    VERTX.deployVerticle(site).await(20, TimeUnit.SECONDS);
    Console done = leave(site.url(), certificate, key);
    assertEquals(0, done.exit(), done.err());
    assertEquals(List.of("leave"), peer.commands());
  }

  @ParameterizedTest
  @CsvSource({
    "ec.crt,encrypted.key,provide an unencrypted RSA or EC key",
    "rsa.crt,legacy.key,provide an unencrypted RSA or EC key",
    "ed.crt,ed.key,provide an unencrypted RSA or EC key",
    "reversed.crt,ec.key,its certificate followed by the issuers",
    "reversed.crt,sec1.key,its certificate followed by the issuers",
    "unrelated.crt,ec.key,Certificate chain is not valid",
    "ec.crt,ca.key,does not match the private key",
    "ec.crt,rsa.key,private key algorithm does not match",
    "ec.crt,pkcs1.key,private key algorithm does not match",
    "ec.crt,ca.crt,Missing -----BEGIN PRIVATE KEY",
    "ec.key,ec.key,Missing -----BEGIN CERTIFICATE"
  })
  void serverAndClientNameTheCause(String certificate, String key, String cause) {
    assertRefused(cause, options(certificate, key));
    Console done = leave("https://127.0.0.1:1", certificate, key);
    assertEquals(2, done.exit());
    assertTrue(done.err().contains(cause), done.err());
  }

  @Test
  void serverNamesAWrongKeyStorePassword() throws Exception {
    String password = Files.writeString(folder.resolve("password"), "wrong").toString();
    WebOptions options = new WebOptions().setTlsPasswordFile(password);
    assertRefused("cannot be opened with the password", options.setTlsCertificate(file("ec.p12")));
    assertRefused("is neither PEM nor a valid", options.setTlsCertificate(password));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE"})
  void readsAPasswordFileAsWindowsSavesIt(Charset charset) throws Exception {
    Path password = Files.writeString(folder.resolve("windows"), "\ufeffsecret\r\n", charset);
    WebOptions options =
        new WebOptions().setTlsCertificate(file("ec.p12")).setTlsPasswordFile(password.toString());
    assertEquals(1, new TlsFiles(options).read(VERTX).chain().size());
  }

  private static void assertRefused(String cause, WebOptions options) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> new TlsFiles(options).read(VERTX))
            .getMessage();
    assertTrue(message.contains(cause), message);
  }

  private static WebOptions options(String certificate, String key) {
    return new WebOptions().setPort(0).setTlsCertificate(file(certificate)).setTlsKey(file(key));
  }

  private static Console leave(String url, String certificate, String key) {
    return Console.run(
        "leave",
        "--web=" + url,
        "--web-ca=" + file("ca.crt"),
        "--web-cert=" + file(certificate),
        "--web-key=" + file(key));
  }

  private static String file(String name) {
    return folder.resolve(name).toString();
  }

  private static void concatenate(String name, String first, String second) throws Exception {
    Files.writeString(
        folder.resolve(name),
        Files.readString(folder.resolve(first)) + Files.readString(folder.resolve(second)));
  }

  private static void openssl(String arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(arguments.split(" ", -1)));
    command.add(0, InstalledProgram.assume("openssl").toString());
    Processes.Result result =
        Processes.run(new ProcessBuilder(command).directory(folder.toFile()), 30);
    assertEquals(0, result.exitCode(), result.output());
  }
}
