package io.gossip.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.JoinResult;
import io.gossip.member.HostAndPort;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JoinAllTest {
  private static final List<HostAndPort> HOSTS =
      IntStream.rangeClosed(1, 1_000).mapToObj(port -> new HostAndPort("h", port)).toList();

  @Test
  void eachOfManyHostsIsTriedAFewAtATime() {
    Deque<Promise<String>> open = new ArrayDeque<>();
    Future<JoinResult> joined =
        new JoinAll(
                HOSTS,
                60_000,
                host -> {
                  Promise<String> attempt = Promise.promise();
                  open.add(attempt);
                  return attempt.future();
                })
            .start();
    int tried = 0;
    for (; !open.isEmpty(); tried++) {
      assertTrue(open.size() <= JoinAll.AT_ONCE, "" + open.size());
      open.remove().complete(tried == 999 ? "" : "refused");
    }
    assertEquals(1_000, tried);
    assertEquals(1, joined.result().joined());
    assertEquals(HOSTS.get(999).toString(), joined.result().results().get(999).address());
    assertTrue(joined.result().results().get(999).ok());
  }

  @Test
  void whatCouldNotBeTriedInTimeIsToldSo() {
    JoinResult result = new JoinAll(HOSTS, -1, host -> Future.succeededFuture("")).start().result();
    assertEquals(0, result.joined());
    assertEquals(
        "not attempted: the previous 999 addresses took too long; join fewer addresses at a time",
        result.results().get(999).error());
  }
}
