package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.node.Waiting;
import io.gossip.web.auth.Login;
import io.gossip.web.auth.PasswordHash;
import io.gossip.web.tls.TlsFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Dashboard and API over HTTPS. */
@Timeout(60)
@Slow
class TlsTest {
  private static final int PATIENCE_SECONDS = 20;

  @TempDir private static Path made;
  private static TestCertificate first;
  private static TestCertificate second;

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();

  /** Vert.x closes clients that are no longer referenced. */
  private final Queue<HttpClient> clients = new ConcurrentLinkedQueue<>();

  /** A response. */
  private record Answer(int status, String cookie, String body) {}

  @BeforeAll
  static void make() throws Exception {
    first = TestCertificate.in(made, "first");
    second = TestCertificate.in(made, "second");
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void pageApiAndLiveStreamAreServedOnlyOverTls() throws Exception {
    FakePeer peer = new FakePeer(vertx, "gossip", "r");
    WebVerticle site = deploy(options(first).setReading("open"));
    assertEquals("https://127.0.0.1:" + site.actualPort(), site.url());
    assertTrue(get(site, first, "/").body().contains("<html"));
    assertEquals(200, get(site, first, "/api/v1/members").status());
    HttpClientResponse stream =
        response(
                site,
                trusting(first),
                HttpMethod.GET,
                "/api/v1/events",
                "",
                "accept",
                "text/event-stream")
            .await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    assertTrue(stream.getHeader("content-type").startsWith("text/event-stream"));
    assertThrows(Exception.class, () -> answer(site, new HttpClientOptions(), HttpMethod.GET, "/"));
    assertEquals(401, leave(site, "origin", site.url()).status());
    assertEquals(
        200, leave(site, "x-gossip-token", site.ownerUrl().replaceFirst(".*=", "")).status());
    assertEquals(List.of("leave"), peer.commands());
  }

  @Test
  void theSessionCookieIsSecure() throws Exception {
    Path users = folder.resolve("users");
    Files.writeString(users, "ada:" + PasswordHash.of("lovelace") + "\n");
    WebVerticle site = deploy(options(first).setActions("on").setUsers(users.toString()));
    String login = "{\"user\":\"ada\",\"password\":\"lovelace\"}";
    Answer answer =
        answer(
            site,
            trusting(first),
            HttpMethod.POST,
            "/api/v1/login",
            login,
            "content-type",
            "application/json");
    assertEquals(200, answer.status(), answer.body());
    assertTrue(answer.cookie().contains("; Secure"), answer.cookie());
  }

  @Test
  void aKeyStoreWorksToo() throws Exception {
    WebOptions options =
        new WebOptions()
            .setPort(0)
            .setTlsCertificate(first.store().toString())
            .setTlsPasswordFile(first.password().toString());
    assertEquals(200, get(deploy(options), first, "/").status());
  }

  @Test
  void oneFileMayHoldCertificateAndKey() throws Exception {
    Path both = folder.resolve("both.pem");
    Files.writeString(both, Files.readString(first.key()) + Files.readString(first.certificate()));
    WebOptions options = new WebOptions().setPort(0).setTlsCertificate(both.toString());
    assertEquals(200, get(deploy(options), first, "/").status());
  }

  @Test
  void aClientWithoutATrustedCertificateReadsNothing() throws Exception {
    WebOptions options = options(first).setTlsClientAuthorities(second.certificate().toString());
    WebVerticle site = deploy(options);
    assertThrows(Exception.class, () -> get(site, first, "/"));
    assertThrows(Exception.class, () -> answer(site, showing(first), HttpMethod.GET, "/"));
    assertEquals(200, answer(site, showing(second), HttpMethod.GET, "/").status());
  }

  /** A renewal replaces the files one by one, and may write a wrong one. */
  @Test
  void aRenewedCertificateIsServedWithoutARestart() throws Exception {
    Path certificate = Files.copy(first.certificate(), folder.resolve("tls.crt"));
    Path key = Files.copy(first.key(), folder.resolve("tls.key"));
    WebOptions options =
        new WebOptions()
            .setPort(0)
            .setTlsCertificate(certificate.toString())
            .setTlsKey(key.toString());
    WebVerticle site =
        new WebVerticle(
            options,
            (owner, given) -> WebRoutes.open(owner, given, false, Login.Lifetime.USUAL, line -> {}),
            20);
    vertx.deployVerticle(site).await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    assertEquals(200, get(site, first, "/").status());
    replace(second.certificate(), certificate);
    assertThrows(IllegalArgumentException.class, () -> new TlsFiles(options).read(vertx));
    assertEquals(200, get(site, first, "/").status());
    replace(second.key(), key);
    Waiting.until(
        vertx,
        PATIENCE_SECONDS,
        () -> response(site, trusting(second), HttpMethod.GET, "/", ""),
        response -> response.statusCode() == 200);
    assertThrows(Exception.class, () -> get(site, first, "/"));
  }

  @Test
  void expiredCertificateIsReportedAndItsExpiryIsAMetric() throws Exception {
    TestCertificate expired = TestCertificate.in(folder, "expired", "-100d");
    Instant until =
        ((X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                        new ByteArrayInputStream(Files.readAllBytes(expired.certificate()))))
            .getNotAfter()
            .toInstant();
    new FakePeer(vertx, "gossip", "r");
    WebVerticle site = deploy(options(expired).setReading("open"));
    // A certificate that is itself in the trust store is accepted regardless of its dates.
    String ready = get(site, expired, "/health/ready").body();
    assertTrue(ready.contains("The TLS certificate CN=expired expired at " + until), ready);
    String metrics = get(site, expired, "/metrics").body();
    String gauge = "\ngossip_tls_certificate_expiry_timestamp_seconds ";
    assertTrue(metrics.contains(gauge + (double) until.getEpochSecond()), metrics);
  }

  @Test
  void unchangedFilesCompareEqual() {
    WebOptions pem = options(first).setTlsClientAuthorities(second.certificate().toString());
    WebOptions store =
        new WebOptions()
            .setTlsCertificate(first.store().toString())
            .setTlsPasswordFile(first.password().toString());
    for (WebOptions each : List.of(pem, store)) {
      assertEquals(new TlsFiles(each).read(vertx), new TlsFiles(each).read(vertx));
    }
  }

  @Test
  void anUnusableFileFailsTheStartAndNamesItsOption() {
    String certificate = first.certificate().toString();
    refused("tlsCertificate: - cannot be read", new WebOptions().setTlsCertificate("-"));
    refused(
        "tlsCertificate: " + certificate + " cannot be loaded with the key in " + certificate,
        new WebOptions().setTlsCertificate(certificate));
    refused(
        "tlsKey: - cannot be read", new WebOptions().setTlsCertificate(certificate).setTlsKey("-"));
    refused(
        "tlsCertificate: " + certificate + " does not match the private key in " + second.key(),
        options(first).setTlsKey(second.key().toString()));
    refused(
        "tlsPasswordFile is required",
        new WebOptions().setTlsCertificate(first.store().toString()));
    refused("tlsKey requires tlsCertificate", new WebOptions().setTlsKey("k"));
    refused(
        "tlsClientAuthorities: " + first.key() + " contains no PEM certificate",
        options(first).setTlsClientAuthorities(first.key().toString()));
  }

  private void refused(String message, WebOptions options) {
    WebVerticle site = new WebVerticle(options.setPort(0));
    Exception refused =
        assertThrows(
            IllegalArgumentException.class,
            () -> vertx.deployVerticle(site).await(PATIENCE_SECONDS, TimeUnit.SECONDS));
    assertTrue(refused.getMessage().startsWith(message), refused.getMessage());
  }

  private static WebOptions options(TestCertificate own) {
    return new WebOptions()
        .setPort(0)
        .setTlsCertificate(own.certificate().toString())
        .setTlsKey(own.key().toString());
  }

  private WebVerticle deploy(WebOptions options) throws Exception {
    WebVerticle site = new WebVerticle(options);
    vertx.deployVerticle(site).await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    return site;
  }

  private static void replace(Path from, Path to) throws Exception {
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
  }

  private Answer leave(WebVerticle site, String... headers) throws Exception {
    return answer(
        site,
        trusting(first),
        HttpMethod.POST,
        "/api/v1/leave",
        "{}",
        "content-type",
        "application/json",
        headers[0],
        headers[1]);
  }

  private Answer get(WebVerticle site, TestCertificate trusted, String path) throws Exception {
    return answer(site, trusting(trusted), HttpMethod.GET, path);
  }

  private Answer answer(
      WebVerticle site, HttpClientOptions options, HttpMethod method, String path, String... more)
      throws Exception {
    String body = more.length % 2 == 0 ? "" : more[0];
    String[] headers =
        more.length % 2 == 0 ? more : List.of(more).subList(1, more.length).toArray(new String[0]);
    return response(site, options, method, path, body, headers)
        .compose(
            response ->
                response
                    .body()
                    .map(
                        text ->
                            new Answer(
                                response.statusCode(),
                                String.valueOf(response.getHeader("set-cookie")),
                                text.toString())))
        .await(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  private Future<HttpClientResponse> response(
      WebVerticle site,
      HttpClientOptions options,
      HttpMethod method,
      String path,
      String body,
      String... headers) {
    HttpClient client = vertx.createHttpClient(options.setKeepAlive(false));
    clients.add(client);
    return client
        .request(method, site.actualPort(), "127.0.0.1", path)
        .compose(
            request -> {
              for (int i = 0; i < headers.length; i += 2) {
                request.putHeader(headers[i], headers[i + 1]);
              }
              return request.send(Buffer.buffer(body));
            });
  }

  private static HttpClientOptions trusting(TestCertificate certificate) {
    return new HttpClientOptions()
        .setSsl(true)
        .setProtocolVersion(HttpVersion.HTTP_1_1)
        .setTrustOptions(new PemTrustOptions().addCertPath(certificate.certificate().toString()));
  }

  /** Trusts the first certificate, and presents a client certificate. */
  private static HttpClientOptions showing(TestCertificate own) {
    return trusting(first)
        .setKeyCertOptions(
            new PemKeyCertOptions()
                .addCertPath(own.certificate().toString())
                .addKeyPath(own.key().toString()));
  }
}
