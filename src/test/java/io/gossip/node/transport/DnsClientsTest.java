package io.gossip.node.transport;

import static io.gossip.node.transport.FakeLoop.fake;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.dns.DnsClient;
import io.vertx.core.dns.DnsException;
import io.vertx.core.dns.DnsResponseCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When DNS clients are created and closed. */
class DnsClientsTest {
  private static final Future<String> FOUND = Future.succeededFuture("found");

  private final FakeLoop loop = new FakeLoop();
  private final DnsClients clients = new DnsClients(loop.context);
  private final List<String> calls = new ArrayList<>();

  @BeforeEach
  void recordCalls() {
    loop.dns =
        server -> {
          calls.add("create " + server.getPort());
          return fake(
              DnsClient.class,
              (method, arguments) -> {
                calls.add(method + " " + server.getPort());
                return Future.succeededFuture();
              });
        };
  }

  @Test
  void eachServerHasOneClientThatAWorkerCreates() {
    query(1, FOUND);
    query(1, Future.failedFuture(new DnsException(DnsResponseCode.NXDOMAIN)));
    query(2, FOUND);
    assertThat(calls).isEmpty();
    loop.runWork();
    assertThat(query(1, FOUND).result()).isEqualTo("found");
    assertThat(calls).containsExactly("create 1", "create 2");
  }

  @Test
  void aTimeoutReplacesTheClientWithoutAbortingItsOtherQueries() {
    Promise<String> pending = Promise.promise();
    query(1, pending.future());
    query(1, Future.failedFuture("timeout"));
    loop.runWork();
    query(1, FOUND);
    loop.runWork();
    assertThat(calls).containsExactly("create 1", "create 1");
    pending.fail("timeout");
    assertThat(query(1, FOUND).result()).isEqualTo("found");
    assertThat(calls).containsExactly("create 1", "create 1", "close 1");
  }

  @Test
  void aFailedCreationIsRetriedByTheNextQuery() {
    Future<String> first = query(1, FOUND);
    loop.work.remove().fail("unknown server");
    assertThat(first.cause()).hasMessage("unknown server");
    Future<String> second = query(1, FOUND);
    loop.runWork();
    assertThat(second.result()).isEqualTo("found");
  }

  @Test
  void closingAlsoClosesAClientThatIsStillBeingCreated() {
    query(1, FOUND);
    loop.runWork();
    query(2, FOUND);
    clients.close();
    assertThat(query(3, FOUND).cause()).hasMessage("the peer has stopped");
    loop.runWork();
    assertThat(calls).containsExactly("create 1", "close 1", "create 2", "close 2");
  }

  private Future<String> query(int port, Future<String> response) {
    return clients.query(SeedNames.at("127.0.0.1", port, 100), client -> response);
  }
}
