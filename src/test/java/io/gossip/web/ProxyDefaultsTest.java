package io.gossip.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.MemberState;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests as proxies send them with their default settings. */
class ProxyDefaultsTest {
  private static final String PREFIX = "x-forwarded-prefix";

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  @Test
  void haproxysChecksReportReadiness() throws Exception {
    Site site = new Site(vertx, new WebOptions().setPort(0).setAllowedHosts(List.of("localhost")));
    assertThat(check(site, "OPTIONS /")).endsWith("200");
    assertThat(check(site, "OPTIONS /health/ready")).endsWith("503");
    new FakePeer(vertx, "gossip", "r").with(FakePeer.member("a", 1, MemberState.ALIVE, 9));
    for (String method : List.of("OPTIONS", "GET", "HEAD")) {
      assertThat(check(site, method + " /health/ready")).as(method).endsWith("200");
    }
  }

  @Test
  void aForwardedPrefixCausesNoRedirect() throws Exception {
    Site site = Site.on(vertx, "gossip");
    for (String prefix : List.of("/gossip", "/ops/gossip/", "/ops,/gossip", "//a.example")) {
      assertThat(site.get("/", PREFIX, prefix).status()).as(prefix).isEqualTo(200);
    }
  }

  private static String check(Site site, String request) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), site.verticle.actualPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write((request + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readNBytes("HTTP/1.0 200".length()), UTF_8);
    }
  }
}
