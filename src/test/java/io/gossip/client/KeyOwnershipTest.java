package io.gossip.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryHeard;
import io.gossip.member.Member;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class KeyOwnershipTest {
  private static final List<String> KEYS =
      IntStream.range(0, 100).mapToObj(i -> "user:" + i).toList();

  private final Vertx vertx = Vertx.vertx();
  private final FakeGossip gossip = FakeGossip.create(vertx);
  private final GossipClient client = GossipClient.create(vertx);
  private final BlockingQueue<OwnershipChange> changes = new LinkedBlockingQueue<>();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, SECONDS);
  }

  @Test
  void onlyMembersOfTheGroupOwnKeys() throws Exception {
    gossip.join("cache-1", Map.of("role", "cache"));
    gossip.join("web-1", Map.of("role", "web"));
    LiveGroup group = client.group("role", "cache");
    KeyOwnership ownership = group.ownership();
    group.ready().await(20, SECONDS);
    for (String key : KEYS) {
      assertEquals(Optional.of("cache-1"), ownership.owner(key).map(Member::name));
      assertEquals(1, ownership.owners(key, 3).size());
      assertFalse(ownership.isSelfOwner(key));
    }
  }

  @Test
  void reportsTheKeysThatThisPeerGainsAndLoses() throws Exception {
    KeyOwnership ownership = client.group().ownership().onChange(changes::add);
    assertEquals(KEYS, keys(changes.take()::gained));

    gossip.join("other");
    OwnershipChange joined = changes.take();
    List<String> moved = keys(key -> !ownership.isSelfOwner(key));
    assertTrue(moved.size() > 30 && moved.size() < 70, moved.toString());
    assertEquals(moved, keys(joined::lost));
    assertEquals(List.of(), keys(joined::gained));

    gossip.fail("other");
    OwnershipChange failed = changes.take();
    assertEquals(moved, keys(failed::gained));
    assertEquals(List.of(), keys(failed::lost));
  }

  @Test
  void manyFailuresAreBatchedWhileTheGroupReportsEachOne() throws Exception {
    List<String> zone = IntStream.range(0, 20).mapToObj(i -> "member-" + i).toList();
    zone.forEach(gossip::join);
    LiveGroup group = client.group();
    BlockingQueue<Integer> sizes = new LinkedBlockingQueue<>();
    group.onChange(members -> sizes.add(members.size()));
    group.ownership().onChange(changes::add);
    changes.take();
    assertEquals(21, sizes.take());

    zone.forEach(gossip::fail);
    KeyAssignment first = changes.take().current();
    assertEquals(20, first.owners("key", 21).size(), "the first failure is not batched");
    int count = 1;
    for (KeyAssignment last = first; last.owners("key", 21).size() > 1; count++) {
      last = changes.take().current();
    }
    // FailureScheduleTest checks the exact number, which depends on the clock.
    assertTrue(count < 10, count + " changes");
    for (int size = 20; size > 0; size--) {
      assertEquals(size, sizes.take());
    }
  }

  @Test
  void suspicionAndUnrelatedTagsDoNotChangeOwnership() throws Exception {
    gossip.join("other");
    client.group().ownership(new OwnershipOptions().setWeightTag("weight")).onChange(changes::add);
    changes.take();
    gossip.suspect("other");
    gossip.refute("other");
    gossip.tags("other", Map.of("version", "2", "weight", "1.0"));
    gossip.tags("other", Map.of("weight", "0"));
    assertEquals(KEYS, keys(changes.take().current()::isSelfOwner));
  }

  @Test
  void anInvalidWeightIsLoggedOnce() throws Exception {
    gossip.join("other", Map.of("capacity", "large"));
    PrintStream original = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    try {
      OwnershipOptions options = new OwnershipOptions().setWeightTag("capacity");
      client.group().ownership(options).onChange(changes::add);
      changes.take();
      gossip.join("third");
      changes.take();
    } finally {
      System.setErr(original);
    }
    assertEquals(
        List.of(
            "Using weight 1 for member other: its tag capacity must be a non-negative decimal"
                + " number with at most 6 digits on each side of the point, was \"large\""),
        log.toString(StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.contains("Using weight"))
            .map(line -> line.substring(line.indexOf("Using weight")))
            .toList());
  }

  @Test
  void aRequestReachesTheOwnerOfItsKey() throws Exception {
    gossip.join("other");
    gossip.answer("other", "echo", QueryHeard::buffer);
    client.onRequest("echo", Future::succeededFuture);
    KeyOwnership ownership = client.group().ownership().onChange(changes::add);
    changes.take();
    for (String key : KEYS) {
      JsonObject payload = JsonObject.of("key", key);
      QueryAnswers.Response response = ownership.request(key, "echo", payload).await(20, SECONDS);
      assertEquals(ownership.owner(key).orElseThrow().name(), response.from());
      assertEquals(payload, response.json());
    }
  }

  @Test
  void aRequestFailsIfTheKeyHasNoOwner() throws Exception {
    LiveGroup group = client.group("role", "cache");
    group.ready().await(20, SECONDS);
    assertEquals(
        "request get has no recipient: the group has no live member with a positive weight",
        group.ownership().request("key", "get", new JsonObject()).cause().getMessage());
  }

  private static List<String> keys(Predicate<String> filter) {
    return KEYS.stream().filter(filter).toList();
  }
}
