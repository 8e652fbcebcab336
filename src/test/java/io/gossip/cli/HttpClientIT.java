package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.web.TestCertificate;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** HTTP behaviour of the commands that depends on JVM-wide settings, so each runs in a new JVM. */
@Timeout(120)
class HttpClientIT {
  private static final Console LEFT = new Console(0, "left\n", "");

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, TimeUnit.SECONDS);
  }

  @Test
  void doesNotResendAnUnansweredPost() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    HttpServer server = vertx.createHttpServer();
    server.requestHandler(
        request -> {
          if (request.path().endsWith("/session")) {
            request.response().end("{}");
            return;
          }
          requests.incrementAndGet();
          request.body().onComplete(body -> request.connection().close());
        });
    assertEquals(1, leave(List.of(), "--web=127.0.0.1:" + listen(server)).exit());
    assertEquals(1, requests.get());
  }

  @Test
  void acceptsUnderscoresInHostNames() throws Exception {
    try (StubAgent agent = new StubAgent()) {
      assertEquals(LEFT, leave(List.of(), "--web", agent.web().replace("127.0.0.1", "my_agent")));
      assertEquals("POST /api/v1/leave {}", agent.request());
    }
  }

  @Test
  void ignoresHttpProxySettings() throws Exception {
    try (StubAgent agent = new StubAgent();
        StubAgent proxy = new StubAgent()) {
      String port = proxy.web().replace("127.0.0.1:", "");
      List<String> flags = List.of("-Dhttp.proxyHost=127.0.0.1", "-Dhttp.proxyPort=" + port);
      assertEquals(LEFT, leave(flags, "--web", agent.web().replace("127.0.0.1", "agent")));
      assertNull(proxy.request());
    }
  }

  @Test
  void usesAConfiguredSocksProxy() throws Exception {
    CompletableFuture<Byte> socksVersion = new CompletableFuture<>();
    int port =
        vertx
            .createNetServer()
            .connectHandler(
                socket ->
                    socket.handler(
                        greeting -> {
                          socksVersion.complete(greeting.getByte(0));
                          socket.close();
                        }))
            .listen(0, "127.0.0.1")
            .await(30, TimeUnit.SECONDS)
            .actualPort();
    try (StubAgent agent = new StubAgent()) {
      List<String> flags = List.of("-DsocksProxyHost=127.0.0.1", "-DsocksProxyPort=" + port);
      assertEquals(1, leave(flags, "--web", agent.web().replace("127.0.0.1", "agent")).exit());
      assertEquals((byte) 5, socksVersion.getNow((byte) 0));
      assertNull(agent.request());
    }
  }

  @Test
  void verifiesTheHostNameOfATrustedCertificate() throws Exception {
    TestCertificate certificate = TestCertificate.in(folder, "server");
    PemKeyCertOptions pem =
        new PemKeyCertOptions()
            .setCertPath(certificate.certificate().toString())
            .setKeyPath(certificate.key().toString());
    HttpServer server =
        vertx.createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(pem));
    int port = listen(server.requestHandler(request -> request.response().end("{}")));
    String trust = "--web-ca=" + certificate.certificate();
    assertEquals(LEFT, leave(List.of(), trust, "--web=https://localhost:" + port));
    Console mismatch = leave(List.of(), trust, "--web=https://agent:" + port);
    assertEquals(1, mismatch.exit());
    assertTrue(mismatch.err().contains("matching agent"), mismatch.err());
  }

  private static int listen(HttpServer server) throws Exception {
    return server.listen(0, "127.0.0.1").await(30, TimeUnit.SECONDS).actualPort();
  }

  private Console leave(List<String> jvmFlags, String... options) throws Exception {
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost agent my_agent\n");
    ProcessBuilder builder = Jar.process(folder, "leave", options);
    builder.environment().keySet().removeIf(name -> name.contains("JAVA_"));
    builder.command().add(1, "-Djdk.net.hosts.file=" + hosts);
    builder.command().addAll(1, jvmFlags);
    return Jar.run(builder);
  }
}
