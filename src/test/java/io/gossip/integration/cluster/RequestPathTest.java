package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.Schemas;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.GossipClient;
import io.gossip.client.TypedRequests;
import io.gossip.isolation.Contexts;
import io.gossip.member.Bytes;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Typed requests behave as messages on the event bus do, however the peer is connected. */
@Slow
@OnOldestVertx
@Timeout(120)
class RequestPathTest {
  /** Its Base64 needs padding, and differs between the standard and the URL-safe alphabet. */
  private static final Bytes PAYLOAD = Bytes.ofHex("fbffbf00");

  private static final String TRACED = "traced";

  enum Setup {
    ONE_PEER,
    TWO_PEERS,
    ONE_MANAGER,
    TWO_MANAGERS,
    FAKE
  }

  private final Managers managers = new Managers();
  private final List<Vertx> instances = new CopyOnWriteArrayList<>();
  private final List<String> spans = new CopyOnWriteArrayList<>();
  private volatile Context traced;
  private boolean tracing;
  private Vertx caller;
  private Vertx receiver;
  private GossipClient calling;
  private GossipClient receiving;
  private String member;

  @AfterEach
  void close() throws Exception {
    Future.join(instances.stream().map(Vertx::close).toList()).await(60, SECONDS);
  }

  @ParameterizedTest
  @EnumSource
  void typedAndJsonCallersReachTypedAndJsonHandlers(Setup setup) throws Exception {
    start(setup);
    List<JsonObject> bodies = new CopyOnWriteArrayList<>();
    receiving.onQuery("typed", request -> Future.succeededFuture(request.payload()));
    receiver
        .eventBus()
        .<JsonObject>localConsumer(
            "gossip.queries.json",
            message -> {
              bodies.add(message.body());
              message.reply(JsonObject.of("payload", message.body().getValue("payload")));
            });

    for (String name : List.of("typed", "json")) {
      assertEquals(new QueryAnswers.Response(member, PAYLOAD), await(typed(name, PAYLOAD)));
      assertEquals(
          JsonObject.of("from", member, "payload", "+/+/AA=="), await(json(name, PAYLOAD)));
    }

    assertEquals(2, bodies.size());
    for (JsonObject body : bodies) {
      Schemas.assertValid("incoming-query", body);
      assertEquals(QueryHeard.ofJson(body).toJson(), body);
      assertEquals(body, new JsonObject(body.encode()));
      assertEquals(await(calling.self()).name(), body.getString("from"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ONE_PEER", "ONE_MANAGER"})
  void aTypedRequestSendsNoMessageToThePeer(Setup setup) throws Exception {
    start(setup);
    receiving.onRequestBuffer("echo", Future::succeededFuture);
    List<String> addresses = new CopyOnWriteArrayList<>();
    caller
        .eventBus()
        .addOutboundInterceptor(
            delivery -> {
              addresses.add(delivery.message().address());
              delivery.next();
            });

    await(typed("echo", PAYLOAD));

    assertThat(addresses).containsOnlyOnce("gossip.queries.echo").doesNotContain("gossip.request");
  }

  @ParameterizedTest
  @EnumSource
  void typedAndJsonRequestsFailAlike(Setup setup) throws Exception {
    start(setup);
    Bytes large = Bytes.wrap(new byte[DirectRequest.MAX_PAYLOAD_BYTES + 1]);
    receiving.onQuery("fails", request -> Future.failedFuture(FailureCode.CONFLICT.failure("no")));
    receiving.onQuery("null", request -> Future.succeededFuture());
    receiving.onQuery("large", request -> Future.succeededFuture(large));

    assertFailAlike(400, false, new DirectRequest("", "fails", PAYLOAD, 5_000));
    assertFailAlike(400, false, new DirectRequest(member, "", PAYLOAD, 5_000));
    assertFailAlike(400, false, new DirectRequest(member, "fails", PAYLOAD, 0));
    assertFailAlike(400, false, new DirectRequest(member, "fails", PAYLOAD, 60_001));
    assertFailAlike(413, false, new DirectRequest(member, "fails", large, 5_000));
    assertFailAlike(404, false, new DirectRequest("unknown", "fails", PAYLOAD, 5_000));
    assertFailAlike(503, false, new DirectRequest(member, "absent", PAYLOAD, 5_000));
    assertFailAlike(409, true, new DirectRequest(member, "fails", PAYLOAD, 5_000));
    assertFailAlike(504, true, new DirectRequest(member, "null", PAYLOAD, 5_000));
    assertFailAlike(413, true, new DirectRequest(member, "large", PAYLOAD, 5_000));
  }

  private void assertFailAlike(int code, boolean delivered, DirectRequest request) {
    ReplyException typed =
        assertThrows(ReplyException.class, () -> await(TypedRequests.send(calling, request)));
    ReplyException json =
        assertThrows(
            ReplyException.class,
            () -> await(new LocalBus(caller).request("gossip.request", request.toJson())));
    assertEquals(json.getMessage(), typed.getMessage());
    for (ReplyException failure : List.of(typed, json)) {
      assertEquals(code, failure.failureCode(), failure::getMessage);
      assertEquals(delivered, !(failure instanceof NotDeliveredException), failure::getMessage);
    }
  }

  @Test
  void aTypedHandlerAnswersAMessageOnItsAddress() throws Exception {
    start(Setup.ONE_PEER);
    receiving.onQuery("echo", request -> Future.succeededFuture(request.payload()));
    JsonObject query = new QueryHeard("echo", PAYLOAD, "other", 1, 0).toJson();

    JsonObject reply = await(new LocalBus(receiver).request("gossip.queries.echo", query));

    assertEquals(JsonObject.of("payload", "+/+/AA=="), reply);
  }

  @ParameterizedTest
  @EnumSource
  void typedHandlersAndConsumersTakeTurns(Setup setup) throws Exception {
    start(setup);
    receiving.onRequestBuffer("who", body -> Future.succeededFuture(Buffer.buffer("request")));
    receiving.onQuery("who", request -> Future.succeededFuture(Bytes.ofText("query")));
    assertThat(responders(4)).containsExactly("request", "query", "request", "query");

    MessageConsumer<Object> consumer =
        receiver
            .eventBus()
            .localConsumer(
                "gossip.queries.who",
                message -> message.reply(QueryHeard.answer(Bytes.ofText("consumer"))));
    assertThat(responders(3)).containsExactlyInAnyOrder("request", "query", "consumer");
    List<Future<QueryAnswers>> queries =
        IntStream.range(0, 3)
            .mapToObj(i -> calling.query(QueryRequest.of("who").withTimeoutMillis(3_000)))
            .toList();
    await(Future.all(queries));
    assertThat(queries.stream().flatMap(query -> query.result().responses().stream()))
        .map(response -> response.payload().text())
        .containsExactlyInAnyOrder("request", "query", "consumer");

    await(consumer.unregister());
    assertThat(responders(2)).containsExactlyInAnyOrder("request", "query");
  }

  @ParameterizedTest
  @EnumSource
  void oneCallersTypedAndJsonRequestsArriveInOrder(Setup setup) throws Exception {
    start(setup);
    List<Integer> arrived = recordNumbers(receiver);
    List<Future<?>> responses = new ArrayList<>();

    for (int i = 0; i < 3_000; i++) {
      Bytes number = Bytes.ofText(Integer.toString(i));
      String name = i % 2 == 0 ? "even" : "odd";
      responses.add(i % 3 == 0 ? json(name, number) : typed(name, number));
    }

    await(Future.all(responses));
    assertEquals(IntStream.range(0, 3_000).boxed().toList(), arrived);
  }

  @Test
  void requestsKeepTheirOrderWhileTheRelayStarts() throws Exception {
    List<Integer> arrived = Collections.synchronizedList(new ArrayList<>());
    Promise<Void> done = Promise.promise();
    builder()
        .withClusterManager(managers.next())
        .buildClustered()
        .onSuccess(
            vertx -> {
              instances.add(vertx);
              calling = GossipClient.create(vertx);
              member = "node-1";
              calling.onQuery("even", request -> record(arrived, request));
              sendInEachTask(vertx.getOrCreateContext(), new ArrayList<>(), done);
            })
        .onFailure(done::fail);

    await(done.future());

    assertEquals(IntStream.range(0, 3_000).boxed().toList(), arrived);
  }

  private void sendInEachTask(Context context, List<Future<?>> sent, Promise<Void> done) {
    sent.add(typed("even", Bytes.ofText(Integer.toString(sent.size()))));
    if (sent.size() < 3_000) {
      context.runOnContext(next -> sendInEachTask(context, sent, done));
    } else {
      Future.all(sent).<Void>mapEmpty().onComplete(done);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ONE_PEER", "ONE_MANAGER", "FAKE"})
  void aBodyMayChangeAfterTheCall(Setup setup) throws Exception {
    start(setup);
    receiving.onRequestBuffer("echo", Future::succeededFuture);
    JsonObject object = JsonObject.of("n", 1);
    Buffer buffer = Buffer.buffer("1");

    Future<JsonObject> ofObject = calling.request(member, "echo", object);
    object.put("n", 2);
    Future<Buffer> ofBuffer = calling.request(member, "echo", buffer);
    buffer.setString(0, "2");

    assertEquals(JsonObject.of("n", 1), await(ofObject));
    assertEquals(Buffer.buffer("1"), await(ofBuffer));
  }

  @ParameterizedTest
  @CsvSource({
    "ONE_PEER, EVENT_LOOP",
    "ONE_PEER, WORKER",
    "ONE_PEER, VIRTUAL_THREAD",
    "ONE_MANAGER, EVENT_LOOP",
    "ONE_MANAGER, WORKER",
    "ONE_MANAGER, VIRTUAL_THREAD",
    "FAKE, WORKER"
  })
  void callersAndHandlersStayOnTheirContexts(Setup setup, ThreadingModel model) throws Exception {
    start(setup);
    List<Context> handled = new CopyOnWriteArrayList<>();
    Context handler = deploy(receiver, model);
    await(
        on(
            handler,
            () ->
                Future.succeededFuture(
                    receiving.onQuery(
                        "where",
                        request -> {
                          handled.add(Vertx.currentContext());
                          return Future.succeededFuture(Bytes.EMPTY);
                        }))));
    Context root = deploy(caller, model);

    for (Context context : List.of(root, ((ContextInternal) root).duplicate())) {
      for (String name : List.of("where", "absent", "")) {
        Supplier<Future<Context>> request =
            () ->
                typed(name, Bytes.EMPTY)
                    .transform(
                        result -> {
                          assertEquals(name.equals("where"), result.succeeded());
                          assertEquals(
                              model == ThreadingModel.EVENT_LOOP, Context.isOnEventLoopThread());
                          return Future.succeededFuture(Vertx.currentContext());
                        });
        assertSame(context, await(on(context, request)));
      }
    }

    assertThat(handled).map(Contexts::root).containsExactly(handler, handler);
    assertNotSame(handled.get(0), handled.get(1), "requests must not share local data");
  }

  @ParameterizedTest
  @EnumSource
  void aHandlerEndsWithItsVerticle(Setup setup) throws Exception {
    start(setup);
    String verticle =
        await(
            receiver.deployVerticle(
                context ->
                    Future.succeededFuture(
                        receiving.onRequestBuffer("echo", Future::succeededFuture))));
    assertEquals(PAYLOAD, await(typed("echo", PAYLOAD)).payload());

    await(receiver.undeploy(verticle));

    assertNoHandler("gossip.queries.echo", typed("echo", PAYLOAD));
  }

  @Test
  void anUndeployedCallerIsNotCalledBack() throws Exception {
    start(Setup.ONE_PEER);
    Promise<Bytes> response = Promise.promise();
    receiving.onQuery("slow", request -> response.future());
    Context verticle = deploy(caller, ThreadingModel.EVENT_LOOP);
    Future<?> pending = await(on(verticle, () -> Future.succeededFuture(typed("slow", PAYLOAD))));
    await(caller.undeploy(verticle.deploymentID()));

    response.complete(PAYLOAD);

    await(typed("slow", PAYLOAD));
    await(on(verticle, Future::succeededFuture));
    assertFalse(pending.isComplete());
  }

  @Test
  void clientsAndHandlersOutlastThePeer() throws Exception {
    Vertx vertx = vertx();
    calling = GossipClient.create(vertx);
    member = "a";
    calling.onRequestBuffer("echo", Future::succeededFuture);
    for (ThreadingModel model : List.of(ThreadingModel.WORKER, ThreadingModel.EVENT_LOOP)) {
      assertNoHandler("gossip.request in this Vert.x instance; start", typed("echo", PAYLOAD));
      String peer =
          await(
              vertx.deployVerticle(
                  new GossipVerticle(LoopbackPeers.options(member)),
                  new DeploymentOptions().setThreadingModel(model)));
      assertEquals(PAYLOAD, await(typed("echo", PAYLOAD)).payload());
      await(vertx.undeploy(peer));
    }
  }

  @Test
  void aFakeEndsWithItsVerticle() throws Exception {
    Vertx vertx = vertx();
    calling = GossipClient.create(vertx);
    member = FakeGossip.SELF;
    calling.onRequestBuffer("echo", Future::succeededFuture);
    String verticle =
        await(vertx.deployVerticle(context -> Future.succeededFuture(FakeGossip.create(vertx))));
    assertEquals(PAYLOAD, await(typed("echo", PAYLOAD)).payload());

    await(vertx.undeploy(verticle));

    assertNoHandler("gossip.request", typed("echo", PAYLOAD));
  }

  @Test
  void aSecondRelaySendsRequestsAndLeavesThemToTheFirst() throws Exception {
    GossipClusterManager manager = managers.next();
    receiver = await(builder().withClusterManager(manager).buildClustered());
    instances.add(receiver);
    member = await(GossipClient.create(receiver).self()).name();
    GossipClient.create(receiver).onRequestBuffer("echo", Future::succeededFuture);
    caller = vertx();
    calling = GossipClient.create(caller);
    calling.onQuery("echo", request -> Future.succeededFuture(Bytes.EMPTY));
    String relay = await(caller.deployVerticle(manager.relay()));

    assertEquals(PAYLOAD, await(typed("echo", PAYLOAD)).payload());

    await(caller.undeploy(relay));
    assertNoHandler("gossip.request", typed("echo", PAYLOAD));
  }

  @Test
  void withoutAPeerTheApplicationMayServeTheAddress() throws Exception {
    Vertx vertx = vertx();
    calling = GossipClient.create(vertx);
    member = "a";
    new LocalBus(vertx)
        .serve(
            "gossip.request",
            body ->
                Future.succeededFuture(
                    new QueryAnswers.Response("stub", DirectRequest.of(body).payload()).toJson()));

    assertEquals(new QueryAnswers.Response("stub", PAYLOAD), await(typed("echo", PAYLOAD)));
  }

  @Test
  void aHandlerSeesWhatAnInterceptorHasChanged() throws Exception {
    start(Setup.ONE_PEER);
    receiving.onRequestBuffer("echo", Future::succeededFuture);
    receiver
        .eventBus()
        .addInboundInterceptor(
            delivery -> {
              if (delivery.message().address().equals("gossip.queries.echo")) {
                ((JsonObject) delivery.message().body()).put("payload", "aGk=");
              }
              delivery.next();
            });

    assertEquals("hi", await(typed("echo", PAYLOAD)).payload().text());
  }

  @Test
  void noApplicationCodeRunsOnTheManagersEventLoop() throws Exception {
    tracing = true;
    start(Setup.TWO_MANAGERS);
    Set<String> threads = ConcurrentHashMap.newKeySet();
    receiving.onRequestBuffer("echo", Future::succeededFuture);
    receiver
        .eventBus()
        .addOutboundInterceptor(
            delivery -> {
              if (delivery.message().address().equals("gossip.queries.echo")) {
                threads.add(Thread.currentThread().getName());
              }
              delivery.next();
            });

    await(typed("echo", PAYLOAD));

    assertThat(threads).isNotEmpty().noneMatch(RequestPathTest::ofPeer);
  }

  private static boolean ofPeer(String thread) {
    return thread.startsWith("gossip-") && thread.contains("eventloop");
  }

  @ParameterizedTest
  @EnumSource(names = {"TWO_PEERS", "TWO_MANAGERS"})
  void aRequestContinuesTheCallersTrace(Setup setup) throws Exception {
    tracing = true;
    start(setup);
    receiving.onRequestBuffer("echo", Future::succeededFuture);
    Context context = ((ContextInternal) caller.getOrCreateContext()).duplicate();
    traced = context;
    String tags =
        "{messaging.destination.name=gossip.request, messaging.operation.name=send,"
            + " messaging.system=vertx-eventbus}";

    for (String name : List.of("echo", "absent")) {
      spans.clear();
      await(on(context, () -> typed(name, PAYLOAD).otherwiseEmpty()));
      assertThat(spans)
          .containsExactly(
              "client RPC PROPAGATE send " + tags,
              "server RPC PROPAGATE send " + tags,
              "end server",
              name.equals("echo") ? "end client" : "fail client");
    }
  }

  private void start(Setup setup) throws Exception {
    boolean two = setup == Setup.TWO_PEERS || setup == Setup.TWO_MANAGERS;
    caller = member(setup);
    receiver = two ? member(setup) : caller;
    calling = GossipClient.create(caller);
    receiving = GossipClient.create(receiver);
    for (GossipClient client : List.of(calling, receiving)) {
      Waiting.until(caller, 30, client::members, list -> list.members().size() == (two ? 2 : 1));
    }
    member = await(receiving.self()).name();
  }

  private Vertx member(Setup setup) throws Exception {
    if (setup == Setup.ONE_MANAGER || setup == Setup.TWO_MANAGERS) {
      Vertx clustered = await(builder().withClusterManager(managers.next()).buildClustered());
      instances.add(clustered);
      return clustered;
    }
    Vertx vertx = vertx();
    if (setup == Setup.FAKE) {
      FakeGossip.create(vertx);
    } else {
      await(vertx.deployVerticle(new GossipVerticle(managers.options().getGossip())));
    }
    return vertx;
  }

  private Vertx vertx() {
    Vertx vertx = builder().build();
    instances.add(vertx);
    return vertx;
  }

  private VertxBuilder builder() {
    EventBusOptions loopback = new EventBusOptions().setHost("127.0.0.1");
    VertxBuilder builder =
        Vertx.builder()
            .with(new VertxOptions().setEventLoopPoolSize(4).setEventBusOptions(loopback));
    return tracing ? builder.withTracer(options -> new Tracer()) : builder;
  }

  private Future<QueryAnswers.Response> typed(String name, Bytes payload) {
    return TypedRequests.send(calling, new DirectRequest(member, name, payload, 30_000));
  }

  private Future<JsonObject> json(String name, Bytes payload) {
    return new LocalBus(caller)
        .request("gossip.request", new DirectRequest(member, name, payload, 30_000).toJson());
  }

  private List<String> responders(int requests) throws Exception {
    List<String> responders = new ArrayList<>();
    for (int i = 0; i < requests; i++) {
      responders.add(await(typed("who", Bytes.EMPTY)).payload().text());
    }
    return responders;
  }

  private static List<Integer> recordNumbers(Vertx vertx) {
    List<Integer> arrived = Collections.synchronizedList(new ArrayList<>());
    for (String name : List.of("even", "odd")) {
      GossipClient.create(vertx).onQuery(name, request -> record(arrived, request));
    }
    return arrived;
  }

  private static Future<Bytes> record(List<Integer> arrived, QueryHeard request) {
    arrived.add(Integer.parseInt(request.payload().text()));
    return Future.succeededFuture(Bytes.EMPTY);
  }

  private static Context deploy(Vertx vertx, ThreadingModel model) throws Exception {
    Promise<Context> own = Promise.promise();
    await(
        vertx.deployVerticle(
            context -> Future.succeededFuture(context).onComplete(own),
            new DeploymentOptions().setThreadingModel(model)));
    return await(own.future());
  }

  private static <T> Future<T> on(Context context, Supplier<Future<T>> action) {
    return Future.future(result -> context.runOnContext(now -> action.get().onComplete(result)));
  }

  private static void assertNoHandler(String address, Future<?> response) {
    NotDeliveredException failure =
        assertThrows(NotDeliveredException.class, () -> await(response));
    assertEquals(503, failure.failureCode());
    assertThat(failure).hasMessageContaining("no handler is registered for " + address);
  }

  /** Records the spans that start on a marked context, and their children. */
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
      if (!context.equals(traced)) {
        return null;
      }
      headers.accept(TRACED, "yes");
      return begin("client", kind, policy, operation, tags.extract(request));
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
        if (header.getKey().equals(TRACED)) {
          return begin("server", kind, policy, operation, tags.extract(request));
        }
      }
      return null;
    }

    @Override
    public <R> void sendResponse(
        Context context, R response, String span, Throwable failure, TagExtractor<R> tags) {
      end(span, failure);
    }

    @Override
    public <R> void receiveResponse(
        Context context, R response, String span, Throwable failure, TagExtractor<R> tags) {
      end(span, failure);
    }

    private String begin(
        String span, SpanKind kind, TracingPolicy policy, String name, Map<String, String> tags) {
      note("%s %s %s %s %s".formatted(span, kind, policy, name, new TreeMap<>(tags)));
      return span;
    }

    private void end(String span, Throwable failure) {
      if (span != null) {
        note((failure == null ? "end " : "fail ") + span);
      }
    }

    private void note(String text) {
      spans.add(ofPeer(Thread.currentThread().getName()) ? text + " on the peer's thread" : text);
    }
  }
}
