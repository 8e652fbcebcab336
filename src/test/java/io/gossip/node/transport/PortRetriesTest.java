package io.gossip.node.transport;

import static io.gossip.node.transport.AddressChoiceTest.ip;
import static io.gossip.node.transport.FakeLoop.fake;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import java.net.BindException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Binding when the UDP port is taken although the TCP port is free. */
class PortRetriesTest {
  private final FakeDatagrams udp = new FakeDatagrams();
  private int closedServers;

  @ParameterizedTest
  @CsvSource({"0, 10", "7946, 1"})
  void onlyAnAutomaticPortIsRetried(int port, int attempts) {
    udp.failing = true;
    Vertx vertx = fake(Vertx.class, (method, arguments) -> server());
    Throwable failure =
        PortPair.bind(vertx, udp, ip("127.0.0.1"), port, socket -> {}, (datagram, from) -> {})
            .cause();
    assertThat(failure)
        .isInstanceOf(BindException.class)
        .hasMessageStartingWith("cannot listen on 127.0.0.1:7946 (UDP)")
        .hasRootCauseMessage("unavailable");
    assertEquals(attempts, udp.opened);
    assertEquals(attempts, closedServers);
  }

  private NetServer server() {
    assertTrue(udp.opened < 20, "the attempts do not end");
    return fake(
        NetServer.class,
        (method, arguments) ->
            switch (method) {
              case "connectHandler" -> null;
              case "listen" -> Future.succeededFuture();
              case "actualPort" -> 7946;
              case "close" -> {
                closedServers++;
                yield Future.succeededFuture();
              }
              default -> throw new UnsupportedOperationException(method);
            });
  }
}
