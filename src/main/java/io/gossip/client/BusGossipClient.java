package io.gossip.client;

import io.gossip.assembly.AttachedPeer;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.EventHeard;
import io.gossip.bus.FailureCode;
import io.gossip.bus.JoinResult;
import io.gossip.bus.KeysAnswer;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.NameConflict;
import io.gossip.bus.OthersAnswer;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.Recovery;
import io.gossip.bus.TagUpdate;
import io.gossip.bus.Why;
import io.gossip.bus.WhyRequest;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.PartitionJson;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.bus.internal.Requests;
import io.gossip.config.input.OptionRule;
import io.gossip.isolation.Contexts;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.services.singleton.Election;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Puts calls on the bus and reads the answers. */
final class BusGossipClient implements GossipClient {
  /** The peer answers when its time is over. */
  private static final long SPARE_MILLIS = 5_000;

  private final Vertx vertx;
  private final LocalBus bus;
  private final Addresses addresses;
  private final BusTalk talk;
  private final RequestCaller requests;

  BusGossipClient(Vertx vertx, Addresses addresses) {
    this.vertx = vertx;
    this.bus = new LocalBus(vertx, () -> remedy(vertx, addresses));
    this.addresses = addresses;
    this.talk = new BusTalk(bus, addresses);
    this.requests = new RequestCaller(vertx, bus, addresses);
  }

  /** A running member can also lack a handler, for example if it has no store. */
  private static String remedy(Vertx vertx, Addresses addresses) {
    return LocalMember.of(vertx, addresses.prefix()).calls() == null
        ? "; start a member with Gossip.start, and wait for its result"
        : "";
  }

  @Override
  public Future<MemberList> members() {
    return ask(addresses.list()).map(BusGossipClient::memberList);
  }

  /** Asks the peer directly, because a request on the event bus would time out. */
  @Override
  public Future<Void> inStep() {
    Optional<AttachedPeer> peer = LocalMember.of(vertx, addresses.prefix()).peer();
    if (peer.isEmpty()) {
      return members().mapEmpty(); // A fake is always in step; without one, this fails.
    }
    return Contexts.onCurrent(vertx, peer.get().inStep())
        .recover(
            cause ->
                Future.failedFuture(
                    FailureCode.NOT_STARTED.failure(String.valueOf(cause.getMessage()))));
  }

  @Override
  public LiveGroup group() {
    return new LiveGroup(this, member -> true);
  }

  @Override
  public LiveGroup group(String tag, String value) {
    given("tag", tag);
    given("value", value);
    return new LiveGroup(this, member -> value.equals(member.tags().get(tag)));
  }

  @Override
  public Leadership leader(String task) {
    int bytes = given("task", task).getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > Election.MAX_TASK_BYTES) {
      throw OptionRule.broken("task", "be 1 to " + Election.MAX_TASK_BYTES + " bytes long", task);
    }
    return new Leadership(vertx.getOrCreateContext(), addresses.prefix(), task).start();
  }

  @Override
  public Future<SingletonDeployment> singleton(
      String name, Supplier<? extends Deployable> verticle, SingletonOptions options) {
    given("verticle", verticle);
    return offer(name, options, _ -> verticle.get());
  }

  @Override
  public Future<SingletonDeployment> exclusiveSingleton(
      String name, LongFunction<? extends Deployable> verticle, SingletonOptions options) {
    given("verticle", verticle);
    if (!given("options", options).isExclusive()) {
      throw OptionRule.broken("exclusive", "be true for exclusiveSingleton", false);
    }
    return offer(name, options, verticle);
  }

  private Future<SingletonDeployment> offer(
      String name, SingletonOptions options, LongFunction<? extends Deployable> verticle) {
    given("name", name);
    given("options", options);
    return SingletonOffer.open(
        vertx, addresses.prefix(), name, new SingletonOptions(options), verticle);
  }

  @Override
  public KeyedService keyed(String name) {
    return KeyedRuntime.service(vertx, addresses.prefix(), name);
  }

  @Override
  public Registration onMembers(Handler<MemberEvent> handler) {
    given("handler", handler);
    MessageConsumer<JsonObject> consumer =
        bus.listen(addresses.members(), json -> handler.handle(MemberJson.decodeEvent(json)));
    return consumer::unregister;
  }

  @Override
  public Registration follow(MemberFollower follower) {
    return new Following(vertx, this, given("follower", follower), Following.RETRY_MILLIS)
        .start(bus, addresses.members());
  }

  @Override
  public Future<JoinResult> join(List<String> seeds) {
    return bus.request(
            addresses.join(),
            new JsonObject().put("addresses", new JsonArray(given("addresses", seeds))))
        .map(JoinResult::ofJson);
  }

  @Override
  public Future<Void> away(long millis) {
    JsonObject request = new JsonObject().put("durationMillis", millis);
    return bus.request(addresses.away(), request).mapEmpty();
  }

  @Override
  public Future<List<String>> everywhere(long millis) {
    JsonObject request = new JsonObject().put("timeoutMillis", millis);
    return bus.request(addresses.everywhere(), request, millis + SPARE_MILLIS)
        .map(answer -> answer.getJsonArray("missing").stream().map(String.class::cast).toList());
  }

  @Override
  public Registration onPartition(Handler<PartitionNews> handler) {
    given("handler", handler);
    MessageConsumer<JsonObject> consumer =
        bus.listen(addresses.partition(), json -> handler.handle(PartitionJson.decode(json)));
    return consumer::unregister;
  }

  @Override
  public Future<Void> leave() {
    return ask(addresses.leave()).mapEmpty();
  }

  @Override
  public Future<Void> rejoin() {
    return ask(addresses.rejoin()).mapEmpty();
  }

  @Override
  public Future<Map<String, String>> tags(Map<String, String> tags) {
    JsonObject texts = new JsonObject();
    new TreeMap<>(given("tags", tags)).forEach(texts::put);
    return bus.request(addresses.tags(), new JsonObject().put("tags", texts)).map(Requests::tags);
  }

  @Override
  public Future<Map<String, String>> updateTags(TagUpdate update) {
    return bus.request(addresses.tagsUpdate(), given("update", update).toJson())
        .map(Requests::tags);
  }

  @Override
  public Future<EventHeard> event(String name, Bytes payload, boolean coalesce) {
    return talk.event(given("name", name), given("payload", payload), coalesce);
  }

  @Override
  public Registration onEvents(Handler<EventHeard> handler) {
    given("handler", handler);
    return listen(addresses.events(), json -> handler.handle(EventHeard.ofJson(json)));
  }

  @Override
  public Future<QueryAnswers> query(QueryRequest request) {
    return talk.query(given("request", request));
  }

  @Override
  public Future<QueryAnswers> query(QueryRequest request, Handler<QueryAnswers.Response> each) {
    return talk.query(given("request", request), given("each", each));
  }

  @Override
  public Future<Buffer> request(String member, String name, Buffer body, long timeoutMillis) {
    given("member", member);
    Bytes payload = Bytes.wrap(given("body", body).getBytes());
    return request(new DirectRequest(member, name, payload, timeoutMillis))
        .map(QueryAnswers.Response::buffer);
  }

  Future<QueryAnswers.Response> request(DirectRequest request) {
    return requests.send(request);
  }

  @Override
  public Registration onQuery(String name, Function<QueryHeard, Future<Bytes>> handler) {
    return talk.onQuery(
        given("name", name),
        new HandlerCalls(
            LocalMember.of(vertx, addresses.prefix()).monitoring(),
            name,
            given("handler", handler)));
  }

  @Override
  public Future<KeysAnswer> installKey(String key) {
    return talk.keys("install", given("key", key), false);
  }

  @Override
  public Future<KeysAnswer> useKey(String key, boolean force) {
    return talk.keys("use", given("key", key), force);
  }

  @Override
  public Future<KeysAnswer> removeKey(String key, boolean force) {
    return talk.keys("remove", given("key", key), force);
  }

  @Override
  public Future<KeysAnswer> listKeys() {
    return talk.keys("list", null, false);
  }

  @Override
  public Future<Void> forceLeave(String name, boolean prune) {
    JsonObject body = new JsonObject().put("name", given("name", name)).put("prune", prune);
    return bus.request(addresses.forceLeave(), body).mapEmpty();
  }

  @Override
  public Future<Recovery> recover() {
    return bus.request(addresses.recover(), new JsonObject()).map(Recovery::ofJson);
  }

  @Override
  public Future<Recovery> recover(String keep) {
    RecoverRequest request = new RecoverRequest(Optional.of(given("keep", keep)));
    return bus.request(addresses.recover(), request.toJson()).map(Recovery::ofJson);
  }

  @Override
  public Registration onRecovery(Handler<Recovery> handler) {
    given("handler", handler);
    return listen(addresses.recovery(), json -> handler.handle(Recovery.ofJson(json)));
  }

  @Override
  public Future<Double> rttMillis(String a, String b) {
    return talk.rttMillis(new JsonObject().put("a", given("a", a)).put("b", given("b", b)));
  }

  @Override
  public Future<Double> rttMillis(String a) {
    return talk.rttMillis(new JsonObject().put("a", given("a", a)));
  }

  @Override
  public Future<Void> message(Bytes payload) {
    return talk.message(given("payload", payload), new JsonObject());
  }

  @Override
  public Future<Void> message(Bytes payload, String to) {
    return talk.message(given("payload", payload), new JsonObject().put("to", given("to", to)));
  }

  @Override
  public Future<Void> messageToChannel(Bytes payload, String channel) {
    return talk.message(
        given("payload", payload), new JsonObject().put("channel", given("channel", channel)));
  }

  @Override
  public Registration onMessages(Handler<MessageHeard> handler) {
    given("handler", handler);
    return listen(addresses.messages(), json -> handler.handle(MessageHeard.ofJson(json)));
  }

  @Override
  public StateClient state() {
    return new BusState(this, bus, addresses, new SharedKeyWrites(vertx, addresses.prefix()));
  }

  @Override
  public Registration onConflict(Handler<NameConflict> handler) {
    given("handler", handler);
    return listen(addresses.conflict(), json -> handler.handle(NameConflict.ofJson(json)));
  }

  @Override
  public Future<Why> why(String member) {
    return why(new WhyRequest(given("member", member), OptionalLong.empty()));
  }

  @Override
  public Future<Why> why(String member, long at) {
    return why(new WhyRequest(given("member", member), OptionalLong.of(at)));
  }

  @Override
  public Future<OthersAnswer> whyOthers(String member) {
    return bus.request(addresses.whyOthers(), new JsonObject().put("name", given("member", member)))
        .map(OthersAnswer::ofJson);
  }

  private Future<Why> why(WhyRequest request) {
    return bus.request(addresses.why(), request.toJson())
        .map(Why::ofJson)
        .recover(
            refusal ->
                Why.unknown(refusal)
                    ? members()
                        .map(list -> Why.ofList(request, List.of(), list.members()))
                        .compose(why -> ofNow(request, why))
                    : Future.failedFuture(refusal));
  }

  private Future<Why> ofNow(WhyRequest request, Why why) {
    return request.at().isEmpty()
        ? stats().map(why::withVote).otherwise(why)
        : Future.succeededFuture(why);
  }

  @Override
  public Future<JsonObject> agreement() {
    return ask(addresses.agreement());
  }

  @Override
  public Future<JsonObject> stats() {
    return ask(addresses.stats());
  }

  private Registration listen(String address, Handler<JsonObject> handler) {
    return bus.listen(address, handler)::unregister;
  }

  /** An argument that must be there; its name stands in the exception otherwise. */
  static <T> T given(String name, T argument) {
    return Objects.requireNonNull(argument, () -> name + " must not be null");
  }

  private Future<JsonObject> ask(String address) {
    return bus.request(address, new JsonObject());
  }

  private static MemberList memberList(JsonObject json) {
    return new MemberList(
        json.getString("run"),
        json.getLong("seq"),
        MemberJson.decode(json.getJsonArray("members")));
  }
}
