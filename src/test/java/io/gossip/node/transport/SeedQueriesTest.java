package io.gossip.node.transport;

import static io.gossip.node.transport.FakeLoop.fake;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.dns.DnsClient;
import io.vertx.core.dns.DnsException;
import io.vertx.core.dns.DnsResponseCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The order of the DNS queries for a seed, and when they stop. */
class SeedQueriesTest {
  private final FakeLoop loop = new FakeLoop();
  private final List<String> queries = new ArrayList<>();

  @Test
  void anUnknownServiceIsTriedInEachSearchDomainButNotOnTheNextServer() {
    Throwable unknown = new DnsException(DnsResponseCode.NXDOMAIN);
    assertSame(unknown, searchFailure(Future.failedFuture(unknown)));
    assertEquals(List.of("1 resolveSRV _a.test", "1 resolveSRV _a"), queries);
  }

  @Test
  void anEmptyResponseMovesOnToTheNextName() {
    assertEquals(
        "_a does not name a host", searchFailure(Future.succeededFuture(List.of())).getMessage());
    assertEquals(List.of("1 resolveSRV _a.test", "1 resolveSRV _a"), queries);
  }

  @Test
  void silenceMovesOnToTheNextServerButNotToTheNextName() {
    assertEquals("timeout", searchFailure(Future.failedFuture("timeout")).getMessage());
    assertEquals(List.of("1 resolveSRV _a.test", "2 resolveSRV _a.test"), queries);
  }

  @Test
  void atMostEightAliasesAreFollowed() {
    SeedNames names =
        names(
            false,
            method ->
                Future.succeededFuture(
                    method.equals("resolveCNAME") ? List.of("b.test.") : List.of()));
    assertEquals("b.test has no address", failure(names.resolve("a.test")).getMessage());
    assertEquals(8, Collections.frequency(queries, "1 resolveA b.test"));
  }

  @Test
  void aFailedAddressQueryIsReportedWithItsCause() {
    SeedNames names = names(false, Future::failedFuture);
    assertEquals("resolveA", failure(names.resolve("a.test")).getMessage());
  }

  @Test
  void aMalformedSeedFailsWithoutAQuery() {
    assertInstanceOf(
        IllegalArgumentException.class,
        names(false, Future::failedFuture).resolve("a.test:port").cause());
    assertEquals(List.of(), queries);
  }

  @Test
  void atMostAThousandFailingSeedsAreReported() {
    SeedNames names = names(false, Future::failedFuture);
    assertEquals(
        1_000, IntStream.range(0, 1_001).filter(i -> names.firstFailure("seed" + i)).count());
  }

  private Throwable searchFailure(Future<?> response) {
    Future<?> found = names(true, method -> response).resolve("_a");
    loop.work.remove().complete(new SearchDomains(List.of("test"), 1));
    return failure(found);
  }

  private Throwable failure(Future<?> lookup) {
    loop.runWork();
    return lookup.cause();
  }

  private SeedNames names(boolean system, Function<String, Future<?>> responses) {
    loop.dns =
        server ->
            fake(
                DnsClient.class,
                (method, arguments) -> {
                  if (method.equals("close")) {
                    return Future.succeededFuture();
                  }
                  queries.add(server.getPort() + " " + method + " " + arguments[0]);
                  assertTrue(queries.size() < 100, "the queries do not end");
                  return responses.apply(method);
                });
    return new SeedNames(
        loop.vertx,
        loop.context,
        7946,
        system,
        List.of(SeedNames.at("127.0.0.1", 1, 100), SeedNames.at("127.0.0.1", 2, 100)));
  }
}
