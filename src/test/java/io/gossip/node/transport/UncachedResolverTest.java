package io.gossip.node.transport;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.dns.DnsClientOptions;
import io.vertx.core.dns.DnsException;
import io.vertx.core.dns.DnsResponseCode;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UncachedResolverTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> queries = new ArrayList<>();
  private Throwable response = new DnsException(DnsResponseCode.NXDOMAIN);
  private String hostsFile;
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private List<String> lookUp(String host, String... resolvConf) throws Exception {
    UncachedResolver resolver =
        new UncachedResolver(
            vertx.getOrCreateContext(),
            hostsFile,
            Files.write(folder.resolve("resolv.conf"), List.of(resolvConf)),
            (servers, name) -> {
              queries.add(name + " " + servers.stream().map(DnsClientOptions::getHost).toList());
              return Future.failedFuture(response);
            });
    return await(resolver.lookUp(host).otherwise(List.of())).stream()
        .map(InetAddress::getHostAddress)
        .toList();
  }

  @Test
  void theHostsFileOfTheJvmReplacesDns() throws Exception {
    hostsFile = folder.resolve("hosts").toString();
    assertThat(lookUp("seed", "nameserver 127.0.0.1")).isEmpty();
    Files.writeString(Path.of(hostsFile), "127.0.0.2 seed\n127.0.0.3 other SEED\n::1 seed\n");
    assertThat(lookUp("Seed")).containsExactly("127.0.0.2", "127.0.0.3", "0:0:0:0:0:0:0:1");
    assertThat(queries).isEmpty();
  }

  @Test
  void anUnknownNameIsTriedInEachSearchDomain() throws Exception {
    lookUp("a.b", "nameserver 127.0.0.1# x", "nameserver ::1", "search test", "options ndots:2");
    assertThat(queries).containsExactly("a.b.test [127.0.0.1, ::1]", "a.b [127.0.0.1, ::1]");
  }

  @Test
  void silenceEndsTheSearch() throws Exception {
    response = new IllegalStateException("timeout");
    lookUp("seed", "nameserver 127.0.0.1", "search test");
    assertThat(queries).containsExactly("seed.test [127.0.0.1]");
  }

  @Test
  void noQueryIsSentWithoutAConfiguredServer() throws Exception {
    assertThat(lookUp("seed", "#nameserver 127.0.0.1", "nameserver", "nameserver x")).isEmpty();
    assertThat(queries).isEmpty();
  }
}
