package io.gossip.services.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.member.Bytes;
import io.gossip.services.MinorityWait;
import io.gossip.services.keyed.KeyedMessage.Claim;
import io.gossip.services.keyed.KeyedMessage.Hello;
import io.gossip.services.keyed.KeyedMessage.Hint;
import io.gossip.services.keyed.KeyedMessage.Hurry;
import io.gossip.services.keyed.KeyedMessage.Released;
import io.gossip.services.keyed.KeyedMessage.Request;
import io.gossip.services.keyed.KeyedMessage.Response;
import io.gossip.services.keyed.KeyedMessage.SentAt;
import io.gossip.services.keyed.KeyedMessage.Superseded;
import io.gossip.services.keyed.KeyedMessage.Taken;
import io.gossip.services.keyed.KeyedMessage.Waiting;
import io.gossip.services.keyed.Result.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The limits and timeouts of one endpoint, whose tasks complete only when a test says so. */
class KeyedEndpointTest {
  private static final long TIMEOUT = 10_000;
  private static final long IDLE = 60_000;
  private static final Status OTHER = new Status("b", 2, 2);

  private static final class Recorded implements KeyedEffects {
    final ArrayDeque<Task> loads = new ArrayDeque<>();
    final ArrayDeque<Task> handlers = new ArrayDeque<>();
    final ArrayDeque<Task> releases = new ArrayDeque<>();
    final ArrayDeque<Transfer> transfers = new ArrayDeque<>();
    final List<String> warnings = new ArrayList<>();
    Roster roster = Roster.EMPTY;
    int rosterCalls;
    boolean rosterAsked;

    @Override
    public void send(Transfer transfer) {
      transfers.add(transfer);
    }

    @Override
    public void announce(Status status) {}

    @Override
    public void load(Task task) {
      loads.add(task);
    }

    @Override
    public void handle(Task task, Bytes request) {
      handlers.add(task);
    }

    @Override
    public void release(Task task) {
      releases.add(task);
    }

    @Override
    public void readRoster() {
      rosterCalls++;
      rosterAsked = true;
    }

    @Override
    public void changeRoster(long token, List<Status> servers) {
      roster = new Roster(token + 1, token, servers);
      readRoster();
    }

    @Override
    public void warn(String problem) {
      warnings.add(problem);
    }
  }

  private final Recorded effects = new Recorded();
  private final KeyedEndpoint endpoint = new KeyedEndpoint("a", 1, effects);
  private final List<Result> results = new ArrayList<>();
  private boolean quorum = true;
  private long now;
  private long batches;

  private void serve(boolean exclusive, int maxActiveKeys) {
    endpoint.addWorker(1, new Settings(exclusive, maxActiveKeys, IDLE, TIMEOUT));
    flush();
    endpoint.announced(endpoint.status());
    pass(100);
    assertEquals(Phase.SERVING, endpoint.status().phase());
  }

  private void flush() {
    endpoint.flush(now);
    while (quorum && effects.rosterAsked) {
      effects.rosterAsked = false;
      endpoint.roster(now, effects.roster);
      endpoint.flush(now);
    }
  }

  private void pass(long millis) {
    for (long end = now + millis; now < end; ) {
      now += KeyedEndpoint.TICK_MILLIS;
      endpoint.tick(now);
      flush();
    }
  }

  private void request(String key) {
    endpoint.request(now, key, Bytes.EMPTY, 30_000, null, results::add);
    flush();
  }

  private void completeLoadsAndHandlers() {
    while (!effects.loads.isEmpty() || !effects.handlers.isEmpty()) {
      if (effects.loads.isEmpty()) {
        endpoint.handled(now, effects.handlers.remove(), Result.success(Bytes.EMPTY));
      } else {
        endpoint.loaded(now, effects.loads.remove(), null);
      }
      flush();
    }
  }

  private void activate(int keys) {
    for (int i = 0; i < keys; i++) {
      request("key-" + i);
      completeLoadsAndHandlers();
    }
    results.clear();
  }

  private String release() {
    Task task = effects.releases.remove();
    endpoint.released(now, task, true);
    flush();
    return task.key();
  }

  private void assertResult(Kind kind, int code, String text) {
    Result result = results.remove(0);
    assertTrue(result.payload().text().contains(text), result.payload().text());
    assertEquals(List.of(kind, code), List.of(result.kind(), result.code()));
  }

  private void connectOther() {
    endpoint.members(now, Set.of("b"));
    endpoint.listed(now, "b", OTHER);
    receive(new Hello(OTHER.version()));
    acknowledgeAll();
  }

  private void receive(KeyedMessage... messages) {
    endpoint.received(now, "b", new Batch(2, 1, 0, ++batches, List.of(messages)));
    flush();
  }

  private List<KeyedMessage> acknowledgeAll() {
    List<KeyedMessage> sent = new ArrayList<>();
    while (!effects.transfers.isEmpty()) {
      Transfer transfer = effects.transfers.remove();
      sent.addAll(transfer.batch().messages());
      endpoint.acknowledged(now, transfer, new Batch.Ack(Batch.Verdict.ACCEPTED, 0, now));
      flush();
    }
    return sent;
  }

  @Test
  void aLoadThatNeverCompletesFailsItsRequestsAndIsRepeated() {
    serve(false, 10);
    request("k");
    request("k");
    Task first = effects.loads.remove();
    pass(TIMEOUT);
    assertResult(Kind.NOT_RUN, 504, "10000 ms (timeoutMillis)");
    assertResult(Kind.NOT_RUN, 504, "load failed");

    request("k");
    endpoint.loaded(now, first, "late");
    assertTrue(effects.handlers.isEmpty());
    endpoint.loaded(now, effects.loads.remove(), "fresh");
    assertEquals("fresh", effects.handlers.remove().state());
  }

  @Test
  void aHandlerThatNeverCompletesLosesItsInstanceAndItsToken() {
    serve(true, 10);
    request("k");
    request("k");
    endpoint.loaded(now, effects.loads.remove(), null);
    Task stuck = effects.handlers.remove();
    pass(TIMEOUT);
    assertResult(Kind.UNKNOWN, 504, "timeoutMillis");
    endpoint.handled(now, stuck, Result.success(Bytes.EMPTY));
    assertTrue(effects.handlers.isEmpty() && effects.loads.isEmpty());

    release();
    pass(100);
    assertTrue(effects.loads.element().token() > stuck.token());
    completeLoadsAndHandlers();
    assertEquals(List.of(Result.success(Bytes.EMPTY)), results);
  }

  @Test
  void aDrainReleasesABoundedNumberAtATimeAndClaimedKeysFirst() {
    serve(false, 1_000);
    activate(1_000);
    endpoint.suspend(true);
    flush();
    endpoint.members(now, Set.of("b"));
    endpoint.listed(now, "b", new Status("b", 2, 0).advanceTo(Phase.JOINING));
    connectOther();
    assertEquals(Pace.MIN_CALLS, effects.releases.size());

    receive(new Claim("key-999"));
    release();
    Task claimed = effects.releases.stream().toList().get(Pace.MIN_CALLS - 1);
    effects.releases.remove(claimed);
    assertEquals("key-999", claimed.key());
    assertEquals(List.of(), acknowledgeAll());
    endpoint.released(now, claimed, true);
    flush();
    assertEquals(List.of(new Released("key-999", 3, 2)), acknowledgeAll());

    for (int i = 0; i < 998; i++) {
      release();
    }
    assertFalse(endpoint.drained(now));
    assertEquals(List.of(new Hello(4)), acknowledgeAll());
    assertTrue(endpoint.drained(now));
  }

  @Test
  void aDrainEndsAlthoughNoReleaseCompletes() {
    serve(false, 1_000);
    activate(1_000);
    pass(100);
    endpoint.suspend(true);
    flush();
    pass(TIMEOUT - 100);
    assertFalse(endpoint.drained(now));
    pass(100);
    assertTrue(effects.warnings.get(1).startsWith("dropping 993 keys"), effects.warnings.get(1));
    // Three later releases have tested whether only the first keys were stuck.
    pass(TIMEOUT);
    assertTrue(endpoint.drained(now));
    assertEquals(1_000, endpoint.counters().get("release_failures"));
  }

  @Test
  void idleKeysAreReleased() {
    serve(false, 10);
    activate(2);
    pass(IDLE - 50);
    activate(1);
    assertTrue(effects.releases.isEmpty());
    pass(50);
    assertEquals("key-1", release());
    assertEquals(1, endpoint.activeKeys());
  }

  @Test
  void aNewKeyWaitsForTheReleaseOfTheLeastRecentlyUsedOne() {
    serve(false, 3);
    activate(3);
    activate(1);
    request("new");
    assertTrue(effects.loads.isEmpty());
    assertEquals("key-1", release());
    assertEquals("new", effects.loads.remove().key());
    assertTrue(effects.releases.isEmpty());
  }

  @Test
  void aWaitingRequestSaysWhatItWaitedForAndNeverRuns() {
    serve(false, 1);
    request("busy");
    endpoint.request(now, "busy", Bytes.EMPTY, 1_000, null, results::add);
    endpoint.request(now, "other", Bytes.EMPTY, 1_000, null, results::add);
    flush();
    pass(1_000);
    assertResult(Kind.NOT_RUN, 504, "for an earlier request");
    assertResult(Kind.NOT_RUN, 504, "maxActiveKeys");
    completeLoadsAndHandlers();
    assertEquals(1, endpoint.counters().get("handled"));
  }

  @Test
  @LongSimulation
  void aSenderRefusesRequestsBeyondItsLimitsAndTheOthersFindNoServer() {
    Bytes large = Bytes.wrap(new byte[Settings.MAX_PAYLOAD_BYTES]);
    for (Bytes payload : List.of(Bytes.EMPTY, large)) {
      int limit = payload.isEmpty() ? Settings.MAX_REQUESTS : 128;
      for (int i = 0; i <= limit; i++) {
        endpoint.request(now, "k" + i, payload, 30_000, null, results::add);
      }
      assertResult(Kind.NOT_RUN, 429, "100000 unanswered requests or 67108864 bytes");
      assertEquals(limit, endpoint.pendingRequests());
      pass(Router.NO_SERVER_MILLIS);
      assertEquals(limit, results.size());
      assertResult(Kind.NOT_RUN, 503, "no member serves");
      results.clear();
    }
  }

  @Test
  void aServerRefusesRequestsBeyondItsLimit() {
    serve(false, 10);
    endpoint.members(now, Set.of("b"));
    Bytes large = Bytes.wrap(new byte[Settings.MAX_PAYLOAD_BYTES]);
    for (int id = 1; id <= 129; id++) {
      receive(new Request(id, 2, 30_000, "k" + id, large));
    }
    List<KeyedMessage> sent = acknowledgeAll();
    Response refusal = (Response) sent.get(sent.size() - 1);
    assertEquals(129, refusal.id());
    results.add(refusal.result());
    assertResult(Kind.NOT_RUN, 429, "waiting requests");
  }

  @Test
  void onlyARequestThatCertainlyDidNotArriveIsRetriedAfterAFailure() {
    serve(false, 10);
    connectOther();
    // The manual's test vectors rank b above a for this key.
    request("bob");
    acknowledgeAll();
    request("bob");
    request("bob");
    endpoint.transferFailed(now, effects.transfers.remove(), Transfer.Failure.NOT_DELIVERED);
    endpoint.members(now, Set.of());
    flush();
    assertResult(Kind.UNKNOWN, 504, "member b failed");
    pass(MinorityWait.PROMISE_MILLIS);
    completeLoadsAndHandlers();
    assertEquals(List.of(Result.success(Bytes.EMPTY), Result.success(Bytes.EMPTY)), results);
  }

  @Test
  void aServerThatWasAnnouncedBeforeItsMemberIsNotSupersededByAnothersDrain() {
    connectOther();
    endpoint.listed(now, "c", new Status("c", 3, 2));
    pass(100);
    receive(new Hello(OTHER.version() + 1));
    endpoint.members(now, Set.of("b", "c"));
    flush();
    List<KeyedMessage> sent = acknowledgeAll();
    assertTrue(sent.contains(new Hello(0)) && !sent.contains(new Superseded()), sent.toString());
  }

  @Test
  void theAnnouncementOfAMemberThatWasDowngradedIsIgnored() {
    serve(false, 10);
    endpoint.members(now, Set.of("b"));
    endpoint.listed(now, "b", OTHER);
    request("bob");
    endpoint.transferFailed(now, effects.transfers.remove(), Transfer.Failure.UNSUPPORTED);
    flush();
    assertEquals("bob", effects.loads.remove().key());
  }

  @Test
  void anExclusiveServerUsesSharedDataNeitherForRequestsNorPerKey() {
    serve(true, 1_000);
    int calls = effects.rosterCalls;
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 500; i++) {
        endpoint.request(now, "key-" + i, Bytes.EMPTY, 30_000, null, results::add);
      }
      flush();
      completeLoadsAndHandlers();
    }
    assertEquals(1_000, results.size());
    assertEquals(calls + 1, effects.rosterCalls);
    assertEquals(1, effects.roster.token());
  }

  @Test
  void anExclusiveServerGivesUpItsKeysWithoutAQuorum() {
    serve(true, 10);
    activate(2);
    quorum = false;
    request("new");
    assertTrue(effects.loads.isEmpty());

    // A paused process may see a request before its first tick.
    now += Fencing.LEASE_MILLIS;
    request("key-0");
    assertTrue(effects.handlers.isEmpty());
    pass(50);
    assertEquals(List.of("key-0", "key-1"), List.of(release(), release()));

    quorum = true;
    pass(100);
    completeLoadsAndHandlers();
    assertEquals(2, results.size());
  }

  @Test
  void theCodecRejectsDamagedBatches() {
    Bytes text = Bytes.ofText("Zoë");
    List<KeyedMessage> messages =
        List.of(
            new Request(1, 2, 3, "€", text),
            new Response(1, Result.success(text)),
            new Hint(OTHER),
            new SentAt(-5),
            new Waiting(1, "k", List.of(7L, -8L)),
            new Hurry("k"),
            new Taken("k"),
            new Released("k", 3, 2));
    Batch batch = new Batch(-1, 2, 3, 4, messages);
    Bytes encoded = BatchCodec.encode(batch);
    assertEquals(batch, BatchCodec.decodeBatch(encoded));
    assertThrows(IllegalArgumentException.class, () -> BatchCodec.decodeAck(Bytes.ofHex("0109")));

    SplittableRandom random = new SplittableRandom(1);
    int rejected = 0;
    for (int i = 0; i < 2_000; i++) {
      byte[] damaged = encoded.slice(0, 1 + random.nextInt(encoded.length())).toArray();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      try {
        BatchCodec.decodeBatch(Bytes.wrap(damaged));
      } catch (IllegalArgumentException expected) {
        rejected++;
      }
    }
    assertTrue(rejected > 1_000);
  }
}
