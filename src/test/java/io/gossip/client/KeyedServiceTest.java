package io.gossip.client;

import static io.gossip.Futures.await;
import static io.vertx.core.Future.failedFuture;
import static io.vertx.core.Future.succeededFuture;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.assembly.KeyedStats;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.client.KeyedException.Outcome;
import io.gossip.member.Member;
import io.gossip.node.Waiting;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The API of keyed services, on a fake peer. */
@Slow
@OnOldestVertx
class KeyedServiceTest {
  private final List<String> spans = new CopyOnWriteArrayList<>();
  private final Vertx vertx = Vertx.builder().withTracer(options -> new Tracer()).build();
  private final FakeGossip gossip = FakeGossip.create(vertx);
  private final GossipClient client = GossipClient.create(vertx);
  private final KeyedService service = client.keyed("s");
  private final List<String> events = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private Future<Registration> serve(
      KeyedOptions options, BiFunction<String, KeyedRequest, Future<?>> handler) {
    return service.serve(
        options,
        key -> succeededFuture(key.key()).andThen(any -> events.add("load " + key.key())),
        handler,
        (key, state) -> succeededFuture(events.add("release " + state)));
  }

  private Registration echo() throws Exception {
    return await(serve(new KeyedOptions(), (state, request) -> succeededFuture(request.body())));
  }

  private <T> T call(String key, T body) throws Exception {
    return await(service.<T>request(key, body));
  }

  private void until(BooleanSupplier condition) throws Exception {
    Waiting.until(vertx, 20, () -> succeededFuture(condition.getAsBoolean()), met -> met);
  }

  private KeyedStats stats() {
    return KeyedStats.of(LocalMember.of(vertx, "gossip")).get(0);
  }

  private static void assertFails(Future<?> request, Outcome outcome, int code, String text) {
    KeyedException failure = assertThrows(KeyedException.class, () -> await(request));
    assertTrue(failure.getMessage().contains(text), failure.getMessage());
    assertEquals(List.of(outcome, code), List.of(failure.outcome(), failure.failureCode()));
  }

  @Test
  void carriesTheBuiltInTypesOfTheEventBus() throws Exception {
    echo();
    JsonObject json = JsonObject.of("name", "Zoë");
    for (Object body :
        List.of(
            json,
            JsonArray.of(1),
            Buffer.buffer("b"),
            "",
            "Zoë",
            1,
            2L,
            true,
            0.1,
            0.2f,
            (short) 3,
            (byte) 4,
            'ë')) {
      assertEquals(body, call("k", body));
    }
    assertNotSame(json, call("k", json));
    assertArrayEquals(new byte[] {1, -1}, call("k", new byte[] {1, -1}));
    assertNull(call("k", null));
  }

  private record Item(String name) {}

  private record ItemCodec(String name) implements MessageCodec<Item, Item> {
    @Override
    public void encodeToWire(Buffer buffer, Item item) {
      buffer.appendString(name + ":" + item.name());
    }

    @Override
    public Item decodeFromWire(int position, Buffer buffer) {
      return new Item(buffer.getString(position, buffer.length()));
    }

    @Override
    public Item transform(Item item) {
      return item;
    }

    @Override
    public byte systemCodecID() {
      return -1;
    }
  }

  @Test
  void usesTheCodecsThatAreRegisteredOnTheEventBus() throws Exception {
    echo();
    Item tea = new Item("tea");
    assertFails(service.request("k", tea), Outcome.NOT_RUN, 400, "codec that is registered");
    DeliveryOptions named = new DeliveryOptions().setCodecName("named");
    assertFails(service.request("k", tea, named), Outcome.NOT_RUN, 400, "codecName must");

    vertx.eventBus().registerCodec(new ItemCodec("named"));
    assertFails(
        service.request("k", tea, named), Outcome.FAILED, 500, "cannot encode the response");

    vertx.eventBus().registerDefaultCodec(Item.class, new ItemCodec("default"));
    assertEquals(new Item("default:default:tea"), call("k", tea));
    assertEquals(new Item("default:named:tea"), await(service.request("k", tea, named)));
  }

  @Test
  void aCodecThatTheOwnerLacksIsReportedAsSuch() throws Exception {
    vertx.eventBus().registerCodec(new ItemCodec("named"));
    await(
        service.serve(
            key -> succeededFuture(vertx.eventBus().unregisterCodec("named")),
            (state, request) -> succeededFuture(),
            (key, state) -> succeededFuture()));
    Future<?> request =
        service.request("k", new Item("tea"), new DeliveryOptions().setCodecName("named"));
    assertFails(request, Outcome.NOT_RUN, 400, "owner cannot decode it: codecName must");
  }

  @Test
  void carriesHeadersAndTheTrace() throws Exception {
    await(
        serve(
            new KeyedOptions(),
            (state, request) -> succeededFuture(request.headers().getAll("user").toString())));
    DeliveryOptions options =
        new DeliveryOptions()
            .addHeader("User", "a")
            .addHeader("user", "b")
            .setTracingPolicy(TracingPolicy.ALWAYS);
    assertEquals("[a, b]", await(service.request("k", null, options)));
    until(() -> spans.size() == 4);
    assertEquals(List.of("send s", "receive s in trace-1"), spans.subList(0, 2));
    assertEquals(Set.of("end client", "end server"), Set.copyOf(spans.subList(2, 4)));
    assertFalse(options.getHeaders().contains("trace"));
  }

  /** Records only the traces that a request asks for. */
  private final class Tracer implements VertxTracer<String, String> {
    @Override
    public <R> String sendRequest(
        Context context,
        SpanKind kind,
        TracingPolicy policy,
        R request,
        String operation,
        BiConsumer<String, String> headers,
        TagExtractor<R> tags) {
      if (policy != TracingPolicy.ALWAYS) {
        return null;
      }
      spans.add("send " + operation);
      headers.accept("trace", "trace-1");
      return "client";
    }

    @Override
    public <R> String receiveRequest(
        Context context,
        SpanKind kind,
        TracingPolicy policy,
        R request,
        String operation,
        Iterable<Map.Entry<String, String>> headers,
        TagExtractor<R> tags) {
      for (Map.Entry<String, String> header : headers) {
        if (header.getKey().equals("trace")) {
          spans.add("receive " + operation + " in " + header.getValue());
          return "server";
        }
      }
      return null;
    }

    @Override
    public <R> void sendResponse(
        Context context, R response, String span, Throwable failure, TagExtractor<R> tags) {
      if (span != null) {
        spans.add("end " + span);
      }
    }

    @Override
    public <R> void receiveResponse(
        Context context, R response, String span, Throwable failure, TagExtractor<R> tags) {
      sendResponse(context, response, span, failure, tags);
    }
  }

  @Test
  void refusesBadInput() throws Exception {
    await(serve(new KeyedOptions(), (state, request) -> succeededFuture(new byte[600_000])));
    for (String key : List.of("", "ë".repeat(513), "\ud800")) {
      assertFails(service.request(key, 1), Outcome.NOT_RUN, 400, "key must be valid Unicode of 1");
    }
    assertFails(service.request("k", new byte[524_288]), Outcome.NOT_RUN, 413, "524288");
    assertEquals(List.of(), events);
    assertFails(service.request("ë".repeat(512), 1), Outcome.FAILED, 413, "response");

    for (String name : List.of("", "a b", "x".repeat(65))) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> client.keyed(name)).getMessage();
      assertTrue(message.startsWith("name must be 1 to 64 letters"), message);
    }
    KeyedOptions options = new KeyedOptions();
    assertEquals(
        "idleMillis must be between 1 and 31622400000, was 0",
        assertThrows(IllegalArgumentException.class, () -> options.setIdleMillis(0)).getMessage());
    assertThrows(IllegalArgumentException.class, () -> options.setTimeoutMillis(Long.MAX_VALUE));
    assertThrows(IllegalArgumentException.class, () -> options.setMaxActiveKeys(0));

    Future<?> other = serve(options.setMaxActiveKeys(7), (state, request) -> succeededFuture());
    ReplyException conflict = assertThrows(ReplyException.class, () -> await(other));
    assertEquals(409, conflict.failureCode());
    assertTrue(conflict.getMessage().contains("maxActiveKeys=7"), conflict.getMessage());
  }

  @Test
  void aFailingHandlerKeepsItsInstance() throws Exception {
    await(
        serve(
            new KeyedOptions(),
            (state, request) ->
                switch (request.<String>body()) {
                  case "throw" -> throw new AssertionError("thrown");
                  case "fail" -> failedFuture(FailureCode.NOT_STARTED.failure("sold out"));
                  case "null" -> null;
                  default -> succeededFuture("done");
                }));
    assertFails(service.request("k", "throw"), Outcome.FAILED, 500, "thrown");
    assertFails(service.request("k", "fail"), Outcome.FAILED, 503, "sold out");
    assertFails(service.request("k", "null"), Outcome.FAILED, 500, "must return a future");
    assertEquals("done", call("k", "other"));
    assertEquals(List.of("load k"), events);
  }

  @Test
  void aFailedLoadAndAFailedReleaseAreRepeated() throws Exception {
    AtomicInteger releases = new AtomicInteger();
    AtomicInteger loads = new AtomicInteger();
    Registration registration =
        await(
            service.serve(
                key ->
                    switch (loads.incrementAndGet()) {
                      case 1 -> throw new IllegalStateException("thrown");
                      case 2 -> failedFuture("store is down");
                      default -> succeededFuture();
                    },
                (state, request) -> succeededFuture(loads.get()),
                (key, state) -> {
                  if (releases.incrementAndGet() == 1) {
                    throw new IllegalStateException("cannot save");
                  }
                  return succeededFuture();
                }));
    assertFails(service.request("k", 1), Outcome.NOT_RUN, 500, "load failed on member self");
    assertFails(service.request("k", 1), Outcome.NOT_RUN, 500, "store is down");
    assertEquals(3, call("k", 0));
    await(registration.close());
    assertEquals(0, stats().activeKeys());
    assertEquals(2, stats().counters().get("load_failures"));
    assertEquals(2, releases.get());
    assertEquals(0, stats().counters().get("release_failures"));
  }

  /** An instance that does what a request says, and reports its release. */
  private KeyedInstance obedient(KeyedContext key) {
    events.add("load " + key.key());
    return new KeyedInstance() {
      @Override
      public Future<?> handle(KeyedRequest request) {
        switch (request.<String>body()) {
          case "end" -> key.end();
          case "discard" -> key.discard();
          case "timers" -> {
            key.cancelTimer(key.setTimer(1, () -> succeededFuture(events.add("cancelled"))));
            key.setTimer(1, () -> failedFuture("a failed timer keeps the instance"));
            key.setTimer(60, () -> succeededFuture(events.add("timer")));
          }
          case "bad timer" -> key.setPeriodic(0, Future::succeededFuture);
          case "cycle" -> {
            return vertx.timer(1).compose(due -> service.request(key.key(), "inner"));
          }
          default -> {}
        }
        return succeededFuture();
      }

      @Override
      public Future<?> release(ReleaseReason reason) {
        return succeededFuture(events.add(reason.name()));
      }
    };
  }

  @Test
  void anInstanceEndsItselfHasTimersAndLearnsWhyItIsReleased() throws Exception {
    Registration serving = await(service.serve(key -> succeededFuture(obedient(key))));
    service.request("k", "end");
    service.request("k", "discard");
    call("k", "timers");
    until(() -> events.contains("timer"));
    assertFails(service.request("k", "bad timer"), Outcome.FAILED, 400, "delayMillis must be");
    await(serving.close());
    assertEquals(List.of("load k", "ENDED", "load k", "load k", "timer", "MOVED"), events);

    await(
        service.serve(new KeyedOptions().setIdleMillis(1), key -> succeededFuture(obedient(key))));
    call("k", "");
    until(() -> events.contains("IDLE"));
  }

  @Test
  void aHandlerThatWaitsForItsOwnKeyIsToldOfTheCycle() throws Exception {
    await(service.serve(key -> succeededFuture(obedient(key))));
    assertFails(
        service.request("k", "cycle"),
        Outcome.FAILED,
        409,
        "did not run: it is part of a call cycle");
  }

  @Test
  void closingWaitsForTheRequestThatAReleaseSendsToAServiceNotUsedBefore() throws Exception {
    gossip.join("b");
    gossip.serveKeyed("b", "audit", request -> "noted");
    List<Future<String>> sent = new CopyOnWriteArrayList<>();
    await(
        service.serve(
            key -> succeededFuture(),
            (state, request) -> succeededFuture(),
            // After a slow save, the call below is too old to keep the member waiting by itself.
            (key, state) ->
                vertx.timer(500).map(saved -> sent.add(client.keyed("audit").request("k", null)))));
    call("k", null);
    await(vertx.close());
    assertEquals("noted", sent.get(0).result());
  }

  @Test
  void aTimeoutTellsWhetherTheRequestMayHaveRun() throws Exception {
    DeliveryOptions brief = new DeliveryOptions().setSendTimeout(50);
    assertFails(service.request("k", 1, brief), Outcome.NOT_RUN, 503, "no member serves");

    KeyedOptions options = new KeyedOptions().setTimeoutMillis(500);
    Promise<Void> never = Promise.promise();
    await(
        service.serve(
            options,
            key -> succeededFuture(),
            (state, request) -> never.future(),
            (key, state) -> succeededFuture()));
    // On an overloaded machine, the load can be the call that times out.
    Waiting.until(
        vertx,
        20,
        () -> service.request("k", 1).otherwise(cause -> ((KeyedException) cause).outcome()),
        Outcome.UNKNOWN::equals);
  }

  @Test
  void eachKeyLivesOnOneOfSeveralVerticleInstancesAndRunsInOrder() throws Exception {
    for (ThreadingModel model : List.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER)) {
      AtomicInteger ids = new AtomicInteger();
      String deployment =
          await(
              vertx.deployVerticle(
                  () -> counting(ids.incrementAndGet(), model),
                  new DeploymentOptions().setInstances(4).setThreadingModel(model)));
      List<Future<JsonArray>> responses = new ArrayList<>();
      for (int i = 0; i < 160; i++) {
        responses.add(service.request("key-" + i % 8, null));
      }
      Set<Integer> used = new HashSet<>();
      for (int i = 0; i < 160; i++) {
        int instance = await(responses.get(i % 8)).getInteger(0);
        assertEquals(JsonArray.of(instance, i / 8 + 1, true), await(responses.get(i)));
        used.add(instance);
      }
      assertEquals(4, used.size());
      await(vertx.undeploy(deployment));
      assertEquals(Set.of(), vertx.deploymentIDs());
    }
  }

  private Deployable counting(int id, ThreadingModel model) {
    return context ->
        service.serve(
            key -> succeededFuture(new int[1]),
            (count, request) -> {
              int before = count[0];
              Context current = Vertx.currentContext();
              boolean own =
                  current.deploymentID().equals(context.deploymentID())
                      && current.threadingModel() == model;
              return vertx
                  .timer(1)
                  .map(
                      due -> {
                        count[0] = before + 1;
                        return JsonArray.of(id, count[0], own);
                      });
            },
            (key, count) -> succeededFuture());
  }

  @Test
  void keysAreReleasedBeforeTheVerticleStops() throws Exception {
    for (boolean closeVertx : List.of(false, true)) {
      events.clear();
      String deployment =
          await(
              vertx.deployVerticle(
                  new VerticleBase() {
                    @Override
                    public Future<?> start() {
                      return service.serve(
                          key -> succeededFuture(),
                          (state, request) -> succeededFuture(),
                          (key, state) -> vertx.timer(20).map(due -> events.add("released")));
                    }

                    @Override
                    public Future<?> stop() {
                      return succeededFuture(events.add("stopped"));
                    }
                  }));
      call("k", null);
      await(closeVertx ? vertx.close() : vertx.undeploy(deployment));
      assertEquals(List.of("released", "stopped"), events);
    }
  }

  @Test
  void aVerticleThatFailsToStartServesNothing() throws Exception {
    Future<String> deployment =
        vertx.deployVerticle(
            context ->
                serve(new KeyedOptions(), (state, request) -> succeededFuture())
                    .compose(served -> service.request("k", null))
                    .compose(response -> failedFuture("broken")));
    assertThrows(Exception.class, () -> await(deployment));
    until(() -> stats().state().equals("idle"));
    assertEquals(List.of("load k", "release k"), events);
  }

  @Test
  void keysHaveTheOwnersOfKeyOwnershipAndMoveWithThem() throws Exception {
    await(serve(new KeyedOptions(), (state, request) -> succeededFuture(FakeGossip.SELF)));
    List<String> keys = IntStream.range(0, 30).mapToObj(i -> "key-" + i).toList();
    for (String key : keys) {
      assertEquals(FakeGossip.SELF, call(key, null));
    }
    List<Member> servers = List.of(await(client.self()), gossip.join("b"), gossip.join("c"));
    gossip.join("bystander");
    gossip.serveKeyed("b", "s", request -> "b");
    gossip.serveKeyed("c", "s", request -> "c");
    until(() -> stats().members().size() == 3);
    KeyAssignment assignment = KeyAssignment.of(servers, new OwnershipOptions());
    for (String key : keys) {
      assertEquals(assignment.owner(key).orElseThrow().name(), call(key, null));
      assertEquals(!assignment.isSelfOwner(key), events.contains("release " + key));
    }

    gossip.fail("b");
    gossip.leave("c");
    for (String key : keys) {
      assertEquals(FakeGossip.SELF, call(key, null));
    }
  }

  @Test
  void aFakeServerAgreesWithTheApplicationAboutExclusive() throws Exception {
    gossip.join("b");
    gossip.serveKeyed("b", "s", request -> "b");
    for (boolean exclusive : List.of(true, false)) {
      KeyedOptions options = new KeyedOptions().setExclusive(exclusive);
      Registration serving = await(serve(options, (state, request) -> succeededFuture()));
      assertEquals(
          List.of(exclusive, exclusive),
          await(client.state().list()).entries().stream()
              .flatMap(entry -> KeyedAnnouncement.of(entry).stream())
              .map(KeyedAnnouncement::exclusive)
              .toList());
      await(serving.close());
    }
  }

  @Test
  void aMemberServesNoKeysDuringMaintenanceOrAfterLeaving() throws Exception {
    echo();
    call("k", 1);
    await(client.away(60_000));
    until(() -> stats().state().equals("idle"));
    assertEquals(List.of("load k", "release k"), events);
    Future<Integer> held = service.request("k", 2);
    await(client.away(0));
    assertEquals(2, await(held));

    await(client.leave());
    assertEquals(List.of("load k", "release k", "load k", "release k"), events);
    assertFails(service.request("k", 3), Outcome.NOT_RUN, 503, "left the cluster");
    await(client.rejoin());
    assertEquals(4, call("k", 4));
  }

  @Test
  void needsAPeerAndFollowsItsRedeployment() throws Exception {
    echo();
    await(gossip.close());
    until(() -> stats().state().equals("idle"));
    assertFails(service.request("k", 1), Outcome.NOT_RUN, 503, "no peer is running");
    Future<?> refused = client.keyed("t").serve(key -> null, (a, b) -> null, (a, b) -> null);
    assertEquals(503, assertThrows(ReplyException.class, () -> await(refused)).failureCode());

    FakeGossip.create(vertx);
    assertEquals(1, call("k", 1));
  }

  @Test
  @Slow
  void anExclusiveServiceStopsWithoutAQuorum() throws Exception {
    await(serve(new KeyedOptions(), (_, request) -> succeededFuture(request.body())));
    assertEquals(1, call("k", 1));
    gossip.loseQuorum("b", "c");
    Waiting.until(
        vertx,
        30,
        () ->
            service
                .request("k", 1)
                .timeout(1, TimeUnit.SECONDS)
                .transform(result -> succeededFuture(result.failed())),
        failed -> failed);
    gossip.recover();
    Waiting.until(
        vertx,
        30,
        () ->
            service
                .request("k", 1)
                .timeout(1, TimeUnit.SECONDS)
                .transform(result -> succeededFuture(result.failed())),
        failed -> !failed);
  }

  @Test
  void theDefaultOptionsGiveRisingTokens() throws Exception {
    KeyedOptions exclusive = new KeyedOptions();
    BiFunction<String, KeyedRequest, Future<?>> token =
        (state, request) -> succeededFuture(request.token());
    Registration first = await(serve(exclusive, token));
    long before = call("k", 0L);
    assertTrue(before > 0);
    await(first.close());
    until(() -> stats().token() > before);
    await(serve(exclusive, token));
    assertTrue(call("k", 0L) > before);
  }
}
