package io.gossip.testing;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.ServiceLink;
import io.gossip.assembly.ServiceStats;
import io.gossip.assembly.shutdown.Shutdown.PeerSteps;
import io.gossip.assembly.shutdown.Shutdown.Reason;
import io.gossip.bus.EventHeard;
import io.gossip.bus.FailureCode;
import io.gossip.bus.JoinResult;
import io.gossip.bus.KeysAnswer;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.OthersAnswer;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.StateJson;
import io.gossip.bus.TagUpdate;
import io.gossip.bus.Testimony;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.ClusterStatus;
import io.gossip.bus.internal.ConsumersAnswer;
import io.gossip.bus.internal.DecommissionRequest;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.bus.internal.EventRequest;
import io.gossip.bus.internal.ForceLeaveRequest;
import io.gossip.bus.internal.KeysRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.MessageRequest;
import io.gossip.bus.internal.Operation;
import io.gossip.bus.internal.RecoverRequest;
import io.gossip.bus.internal.RequestHandlers;
import io.gossip.bus.internal.Requests;
import io.gossip.bus.internal.RoutingRequest;
import io.gossip.bus.internal.RttRequest;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.bus.internal.SnapshotRequest;
import io.gossip.bus.internal.StateGetRequest;
import io.gossip.bus.internal.StateRequests;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.bus.internal.SuspendedKeys;
import io.gossip.bus.internal.TalkRequests;
import io.gossip.bus.internal.WatchesAnswer;
import io.gossip.isolation.ContextScheduler;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.GoExpression;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.member.internal.UnknownMember;
import io.gossip.services.singleton.Marker;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the addresses of a peer on the event bus, from members and state in memory. */
final class FakePeer {
  /** The limit on an event's name and payload, as in a real peer. */
  private static final int MAX_EVENT_BYTES = 1_024;

  /** The limit on an encoded query or response. */
  private static final int MAX_QUERY_BYTES = 1_024;

  /** The largest overhead of Serf's encoding, apart from names, payload and filters. */
  private static final int QUERY_HEAD = 114;

  private static final int ANSWER_HEAD = 45;

  /**
   * Approximates the room in a packet, which in a real peer depends on its name, the channel and
   * encryption.
   */
  private static final int MAX_TO_ALL = 1_346;

  private static final int MAX_TO_ONE = 1024 * 1024;

  private static final Logger LOG = LoggerFactory.getLogger(FakeGossip.class);
  private static final String CHANNELS = "channels";
  private static final Pattern CHANNEL = Pattern.compile("[\\w.:-]{1,64}");
  private static final long DEFAULT_QUERY_MILLIS = 5_000;
  private static final int MAX_WITNESSES = 5;

  private final Vertx vertx;
  private final LocalBus bus;
  private final Addresses addresses;
  private final String self;
  private final FakeMembers members;
  private final FakeState state;
  private final SuspendedKeys suspended = new SuspendedKeys();
  private final FakeRaft raft;
  private final FakeKeyed keyed;
  private final FakeData data;
  private final Runnable withdrawCalls;
  private final Runnable withdrawData;
  private final ServiceLink link;
  private final List<MessageConsumer<?>> served = new ArrayList<>();
  private final List<FakeGossip.SentMessage> sent = new ArrayList<>();

  /** By member, then by query. */
  private final Map<String, Map<String, Function<QueryHeard, Buffer>>> answers =
      new LinkedHashMap<>();

  private long lamport;

  FakePeer(Vertx vertx, Addresses addresses, String self) {
    this.vertx = vertx;
    this.bus = new LocalBus(vertx);
    this.addresses = addresses;
    this.self = self;
    this.members = new FakeMembers(self, this::publish);
    this.state = new FakeState(self, members::live, this::publish);
    this.raft = new FakeRaft(self, bus, addresses);
    this.keyed = new FakeKeyed(this, vertx, members, state);
    this.withdrawCalls = member().useFake(keyed);
    this.data = new FakeData(this, vertx, member(), members, state, raft);
    this.withdrawData = member().useData(data);
    member().sharesData(data.services());
    synchronized (this) {
      this.link = member().connect(new FakeServicePeer(this));
      members.start();
    }
    for (Operation operation : Operation.values()) {
      Function<Object, Future<JsonObject>> handler = handler(operation);
      if (handler != null) {
        served.add(bus.serve(operation.address(addresses.prefix()), handler));
      }
    }
  }

  private void publish(MemberEvent event) {
    bus.publish(addresses.members(), MemberJson.encode(event));
    link.changed(event);
    state.memberChanged(event.member());
    data.checkMandates();
  }

  private void publish(StateEntry entry) {
    bus.publish(addresses.state(), StateJson.encode(entry));
    link.changed(entry);
    if (!entry.peer().equals(self)) {
      data.checkMandates();
    }
  }

  private LocalMember member() {
    return LocalMember.of(vertx, addresses.prefix());
  }

  /** Returns {@code null} for the operations of the store, which a fake cluster does not have. */
  private @Nullable Function<Object, Future<JsonObject>> handler(Operation operation) {
    return switch (operation) {
      case LIST -> atomic(body -> nothing(body, members::list));
      case JOIN -> atomic(this::join);
      case LEAVE ->
          body -> {
            Requests.empty(body);
            PeerSteps steps =
                new PeerSteps(() -> Future.succeededFuture(locked(this::leave)).mapEmpty());
            return member().stop(vertx, Reason.LEAVE, steps).map(new JsonObject());
          };
      case REJOIN -> atomic(body -> nothing(body, this::rejoin));
      case AWAY -> atomic(this::away);
      case TAGS -> atomic(body -> setTags(Requests.tags(body)));
      case TAGS_UPDATE ->
          atomic(body -> setTags(TagUpdate.of(body).applyTo(members.self().tags())));
      case EVERYWHERE -> atomic(this::everywhere);
      case FORCE_LEAVE -> atomic(this::forceLeave);
      case ROUTING -> atomic(FakePeer::routing);
      case KEYS -> atomic(this::keys);
      case STATS -> atomic(body -> nothing(body, this::stats));
      case AGREEMENT -> atomic(body -> nothing(body, FakePeer::agreement));
      case DRIFT -> atomic(body -> nothing(body, this::drift));
      case RTT -> atomic(this::rtt);
      case WATCHES -> atomic(this::watches);
      case WHY_OTHERS -> atomic(this::whyOthers);
      case EVENTS_SEND -> atomic(this::sendEvent);
      case QUERY -> this::query;
      case REQUEST -> this::request;
      case MESSAGES_SEND -> atomic(this::send);
      case STATE_SET -> atomic(this::set);
      case STATE_SET_ALL -> atomic(this::setAll);
      case STATE_DELETE -> atomic(this::delete);
      case STATE_GET -> atomic(this::get);
      case STATE_LIST -> atomic(body -> state.list(body).toJson());
      case CONSUMERS ->
          atomic(body -> ConsumersAnswer.of(StateRequests.consumers(body), List.of(), List.of()));
      case CLUSTER -> atomic(FakePeer::cluster);
      case RECOVER -> atomic(body -> raft.serve(RecoverRequest.of(body)).toJson());
      case SNAPSHOT -> atomic(FakePeer::snapshot);
      case DECOMMISSION -> atomic(FakePeer::decommission);
      case STORAGE_STATS, HISTORY, HISTORY_NOTE, FILM, AUDIT, AUDIT_LIST, WHY -> null;
    };
  }

  private static JsonObject decommission(Object body) {
    return withoutRaft("decommission " + DecommissionRequest.of(body).name().orElse("this node"));
  }

  private static JsonObject snapshot(Object body) {
    SnapshotRequest.of(body);
    return withoutRaft("save a snapshot");
  }

  private static JsonObject withoutRaft(String operation) {
    throw FailureCode.CONFLICT.failure(
        "Cannot " + operation + ": a fake cluster has no Raft group");
  }

  private static JsonObject cluster(Object body) {
    ClusterStatus.filter(body);
    return ClusterStatus.empty();
  }

  private JsonObject sendEvent(Object body) {
    EventRequest request = TalkRequests.event(body);
    return here(() -> event(request.name(), request.payload(), request.coalesce()).toJson());
  }

  private JsonObject delete(Object body) {
    String key = StateRequests.delete(body);
    if (suspended.delete(key)) {
      return new JsonObject();
    }
    return here(
        () -> {
          if (!state.deleteOwn(key)) {
            throw FailureCode.NOT_FOUND.failure("this peer has no key " + key);
          }
          return new JsonObject();
        });
  }

  /** Runs an action atomically. */
  synchronized <T> T locked(Supplier<T> action) {
    return action.get();
  }

  synchronized void enableConsensus() {
    if (!data.electsLeaders()) {
      data.electLeaders();
      served.add(bus.serve(addresses.lead(), data.services()::lead));
    }
  }

  synchronized void runSingleton(String member, String name) {
    if (members.get(member).self()) {
      throw new IllegalArgumentException("member must be another member, was " + member);
    }
    String key = Marker.PREFIX + name;
    long term =
        state.all(key).stream()
            .flatMap(entry -> SingletonMarker.of(entry).stream())
            .mapToLong(Marker::term)
            .max()
            .orElse(0);
    Marker running = new Marker(Marker.Phase.RUNNING, term + 1, data.electsLeaders());
    state.set(member, key, StateJson.bytes(SingletonMarker.toJson(running)), 0, "");
  }

  FakeMembers members() {
    return members;
  }

  FakeKeyed keyed() {
    return keyed;
  }

  FakeData data() {
    return data;
  }

  FakeState state() {
    return state;
  }

  /** Simulates a restart of this peer without a store. */
  void restart() {
    suspended.clear();
    state.restart(self);
    members.restart();
    keyed.removeServers();
    data.endRun();
  }

  EventHeard event(String name, Bytes payload, boolean coalesce) {
    int bytes = Bytes.ofText(name).length() + payload.length();
    if (bytes > MAX_EVENT_BYTES) {
      throw new LimitExceeded("event name and payload", bytes, MAX_EVENT_BYTES);
    }
    EventHeard event = new EventHeard(name, payload, ++lamport, coalesce);
    bus.publish(addresses.events(), event.toJson());
    return event;
  }

  MessageHeard message(String from, Bytes payload) {
    Member sender = members.get(from);
    MessageHeard message = new MessageHeard(payload, from, "", sender.address().toString());
    bus.publish(addresses.messages(), message.toJson());
    return message;
  }

  List<FakeGossip.SentMessage> sentMessages() {
    return List.copyOf(sent);
  }

  String answers(String member, String query, Function<QueryHeard, Buffer> answer) {
    answers.computeIfAbsent(member, any -> new LinkedHashMap<>()).put(query, answer);
    return member;
  }

  /** Sends a query to the application's handler. */
  Future<Optional<Bytes>> ask(String from, String query, Bytes payload) {
    return ask(heard(query, payload, from, DEFAULT_QUERY_MILLIS));
  }

  private Future<Optional<Bytes>> ask(QueryHeard heard) {
    return bus.request(addresses.queries(heard.name()), heard.toJson(), heard.leftMillis())
        .map(QueryHeard::answered)
        .otherwise(Optional.empty())
        .map(answer -> answer.filter(payload -> fits(self, payload)));
  }

  /** As in a real peer, an oversized response is dropped and only logged. */
  private static boolean fits(String member, Bytes answer) {
    int bytes = ANSWER_HEAD + Bytes.ofText(member).length() + answer.length();
    if (bytes > MAX_QUERY_BYTES) {
      String why = new LimitExceeded("query response", bytes, MAX_QUERY_BYTES).getMessage();
      LOG.warn("Cannot send the query response of {}: {}", member, why);
    }
    return bytes <= MAX_QUERY_BYTES;
  }

  synchronized Future<Void> close() {
    link.close();
    member().sharesData(null);
    withdrawCalls.run();
    withdrawData.run();
    data.close();
    keyed.removeServers();
    return Future.join(served.stream().map(MessageConsumer::unregister).toList()).mapEmpty();
  }

  private Function<Object, Future<JsonObject>> atomic(Function<Object, JsonObject> handler) {
    return body -> Future.succeededFuture(locked(() -> handler.apply(body)));
  }

  private static JsonObject nothing(Object body, Supplier<JsonObject> action) {
    Requests.empty(body);
    return action.get();
  }

  /** Runs an action, unless this peer has left the cluster. */
  <T> T here(Supplier<T> action) {
    if (!members.self().state().present()) {
      throw FailureCode.NOT_STARTED.failure("this peer has left the cluster; rejoin first");
    }
    return action.get();
  }

  private JsonObject join(Object body) {
    List<JoinResult.Result> results =
        Requests.join(body).stream()
            .map(address -> new JoinResult.Result(address.toString(), ""))
            .toList();
    return here(() -> JoinResult.of(results).toJson());
  }

  private JsonObject leave() {
    if (members.self().state().present()) {
      if (members.present().size() > 1) {
        members.state(
            self, MemberEventType.UPDATE, MemberState.LEAVING, "announced a graceful leave");
      }
      members.state(self, MemberEventType.LEAVE, MemberState.LEFT, "left");
      suspended.suspend(self, state.list().entries());
      state.deleteTransientKeys(self);
      data.endRun();
    }
    return new JsonObject();
  }

  private JsonObject rejoin() {
    if (!members.self().state().present()) {
      members.join(self, members.self().tags(), "came back");
      suspended.resume(
          System.currentTimeMillis(),
          (key, value, ttl, channel) -> write(new StateSetRequest(key, value, ttl, channel)));
    }
    return new JsonObject();
  }

  private JsonObject away(Object body) {
    long millis = Requests.away(body);
    return here(
        () -> {
          members.away(self, millis == 0 ? 0 : System.currentTimeMillis() + millis);
          return new JsonObject();
        });
  }

  /** Fake members receive every change immediately. */
  private JsonObject everywhere(Object body) {
    Requests.everywhere(body);
    return here(() -> new JsonObject().put("missing", new JsonArray()));
  }

  private JsonObject setTags(Map<String, String> tags) {
    return here(
        () -> {
          JsonObject set = new JsonObject();
          members.tags(self, tags).tags().forEach(set::put);
          return new JsonObject().put("tags", set);
        });
  }

  private JsonObject stats() {
    JsonObject stats =
        new JsonObject()
            .put("counters", new JsonObject())
            .put("gauges", new JsonObject().put("members.alive", members.present().size()))
            .put("histograms", new JsonObject())
            .put("agreement", agreement());
    raft.addTo(stats);
    return ServiceStats.addTo(stats, member());
  }

  FakeRaft raft() {
    return raft;
  }

  private static JsonObject agreement() {
    return new JsonObject()
        .put("agreed", true)
        .put("differing", new JsonArray())
        .put("unheard", new JsonArray())
        .put("view", "0".repeat(16))
        .put("layer", "0".repeat(16));
  }

  private JsonObject drift() {
    return new JsonObject()
        .put("version", "")
        .put("hash", "")
        .put("same", members.present().size() - 1)
        .put("differ", 0)
        .put("unknown", 0)
        .put("versions", new JsonArray())
        .put("differing", new JsonArray());
  }

  private JsonObject watches(Object body) {
    String name = members.get(Requests.member(body)).name();
    return new WatchesAnswer(name, 0, List.of(), List.of(), List.of()).toJson();
  }

  /** All fake members have the same view. */
  private JsonObject whyOthers(Object body) {
    Member asked = members.get(Requests.member(body));
    Map<String, Testimony> answers = new LinkedHashMap<>();
    members.present().stream()
        .filter(member -> !member.self() && !member.name().equals(asked.name()))
        .limit(MAX_WITNESSES)
        .forEach(member -> answers.put(member.name(), Testimony.of(asked)));
    return new OthersAnswer(asked.name(), answers, List.of()).toJson();
  }

  private JsonObject forceLeave(Object body) {
    ForceLeaveRequest request = TalkRequests.forceLeave(body);
    return here(() -> forceLeave(request));
  }

  private JsonObject forceLeave(ForceLeaveRequest request) {
    MemberState before = members.get(request.name()).state();
    if (before == MemberState.DEAD) {
      members.buried(request.name());
    } else if (before == MemberState.ALIVE && !request.name().equals(self)) {
      members.state(
          request.name(),
          MemberEventType.UPDATE,
          MemberState.LEAVING,
          "announced a graceful leave");
      members.state(
          request.name(), MemberEventType.UPDATE, MemberState.ALIVE, "canceled its leave");
    }
    if (request.prune() && !members.get(request.name()).state().present()) {
      members.forget(request.name());
      state.forget(request.name());
    }
    return new JsonObject();
  }

  /** Fake members respond for as long as they are present. */
  private static JsonObject routing(Object body) {
    RoutingRequest.of(body);
    return RoutingRequest.reply(List.of());
  }

  private JsonObject rtt(Object body) {
    RttRequest request = TalkRequests.rtt(body);
    String a = members.get(request.a()).name();
    String b = members.get(request.b().isEmpty() ? self : request.b()).name();
    throw new UnknownMember(a + " or " + b, "has not reported its network coordinate yet");
  }

  /** A fake cluster has no encryption, so only the removal of a key succeeds. */
  private JsonObject keys(Object body) {
    KeysRequest.Operation operation = TalkRequests.keys(body).operation();
    boolean done = operation == KeysRequest.Operation.REMOVE;
    String refusal =
        operation == KeysRequest.Operation.LIST ? "encryption is off" : "encryption is not enabled";
    return here(
        () -> {
          Map<String, String> errors = new LinkedHashMap<>();
          int asked = members.present().size();
          if (!done) {
            members.present().forEach(member -> errors.put(member.name(), refusal));
          }
          return new KeysAnswer(asked, done ? asked : 0, Map.of(), errors).toJson();
        });
  }

  /** Validates the state key in which a peer lists its channels. */
  private static void checkChannels(String key, Bytes value, String channel) {
    boolean names =
        StateJson.value(value) instanceof JsonArray list
            && list.stream()
                .allMatch(name -> name instanceof String text && CHANNEL.matcher(text).matches());
    if (key.equals(CHANNELS) && !(names && channel.isEmpty())) {
      throw new IllegalArgumentException(
          "the key channels must not be restricted to a channel, and must be an array"
              + " of names of 1 to 64 letters, digits or _.:-, was "
              + value.text());
    }
  }

  private static void checkChannel(String channel) {
    if (!channel.isEmpty() && !CHANNEL.matcher(channel).matches()) {
      throw new IllegalArgumentException(
          "channel must be 1 to 64 letters, digits or _.:-, was " + channel);
    }
  }

  private JsonObject send(Object body) {
    MessageRequest request = TalkRequests.message(body);
    return here(
        () -> {
          checkChannel(request.channel());
          boolean toAll = request.to().isEmpty();
          int limit = toAll ? MAX_TO_ALL : MAX_TO_ONE;
          if (request.payload().length() > limit) {
            throw new LimitExceeded(
                toAll ? "broadcast message" : "message", request.payload().length(), limit);
          }
          if (!toAll) {
            checkLive(request.to());
          }
          sent.add(
              new FakeGossip.SentMessage(
                  Buffer.buffer(request.payload().toArray()), request.to(), request.channel()));
          if (request.to().equals(self)) {
            message(self, request.payload());
          }
          return new JsonObject();
        });
  }

  /**
   * All present members respond at once. This peer's response comes from the application's handler.
   */
  private Future<JsonObject> query(Object body) {
    QueryRequest request = TalkRequests.query(body);
    long patience = request.timeoutMillis() > 0 ? request.timeoutMillis() : DEFAULT_QUERY_MILLIS;
    QueryHeard heard = heard(request.name(), request.payload(), self, patience);
    List<String> asked = new ArrayList<>();
    List<QueryAnswers.Response> responses = new ArrayList<>();
    locked(
        () ->
            here(
                () -> {
                  checkSize(request);
                  members.present().stream()
                      .filter(member -> meant(request, member))
                      .forEach(member -> asked.add(member.name()));
                  asked.forEach(name -> answer(name, heard).ifPresent(responses::add));
                  return new JsonObject();
                }));
    Future<Optional<Bytes>> own =
        asked.contains(self) ? ask(heard) : Future.succeededFuture(Optional.empty());
    return own.map(
        answer -> {
          answer.ifPresent(bytes -> responses.add(new QueryAnswers.Response(self, bytes)));
          if (!request.ackAddress().isEmpty()) {
            asked.forEach(name -> bus.send(request.ackAddress(), QueryAnswers.ackJson(name)));
          }
          if (!request.replyAddress().isEmpty()) {
            responses.forEach(each -> bus.send(request.replyAddress(), each.toJson()));
          }
          return new QueryAnswers(request.acknowledge() ? asked : List.of(), responses).toJson();
        });
  }

  private void checkLive(String name) {
    if (members.present().stream().noneMatch(member -> member.name().equals(name))) {
      throw new UnknownMember(name, "is not a live member");
    }
  }

  /** The application handles requests to this peer; other members respond as the test has set. */
  private Future<JsonObject> request(Object body) {
    DirectRequest request = RequestHandlers.parse(body);
    String to = request.to();
    try {
      locked(
          () ->
              here(
                  () -> {
                    checkLive(to);
                    return new JsonObject();
                  }));
    } catch (RuntimeException e) {
      throw RequestHandlers.notDelivered(e);
    }
    QueryHeard heard = heard(request.name(), request.payload(), self, request.timeoutMillis());
    Future<Bytes> response =
        to.equals(self)
            ? RequestHandlers.call(bus, addresses, heard)
            : Future.succeededFuture(heard).map(any -> locked(() -> respond(to, heard)));
    return response
        .map(payload -> new QueryAnswers.Response(to, payload).toJson())
        .recover(cause -> Future.failedFuture(RequestHandlers.failure(request, cause)));
  }

  private Bytes respond(String member, QueryHeard request) {
    Function<QueryHeard, Buffer> handler =
        answers.getOrDefault(member, Map.of()).get(request.name());
    if (handler == null) {
      throw new NotDeliveredException(
          FailureCode.NOT_STARTED, "no handler is registered; call FakeGossip.answer");
    }
    Buffer response;
    try {
      response = handler.apply(request);
    } catch (NotDeliveredException e) {
      throw FailureCode.of(RequestHandlers.handlerFailure(e));
    }
    if (response == null) {
      throw FailureCode.NO_ANSWER.failure("the handler returned null");
    }
    return RequestHandlers.withinLimit(Bytes.wrap(response.getBytes()));
  }

  private void checkSize(QueryRequest request) {
    int bytes = QUERY_HEAD + request.payload().length();
    List<String> texts = new ArrayList<>(List.of(self, request.name()));
    texts.addAll(request.nodes());
    texts.addAll(request.tags().keySet());
    texts.addAll(request.tags().values());
    for (String text : texts) {
      bytes += Bytes.ofText(text).length();
    }
    if (bytes > MAX_QUERY_BYTES) {
      throw new LimitExceeded("query", bytes, MAX_QUERY_BYTES);
    }
  }

  private Optional<QueryAnswers.Response> answer(String member, QueryHeard heard) {
    return Optional.ofNullable(answers.getOrDefault(member, Map.of()).get(heard.name()))
        .map(answer -> answer.apply(heard))
        .map(payload -> Bytes.wrap(payload.getBytes()))
        .filter(payload -> fits(member, payload))
        .map(payload -> new QueryAnswers.Response(member, payload));
  }

  private static boolean meant(QueryRequest request, Member member) {
    return (request.nodes().isEmpty() || request.nodes().contains(member.name()))
        && request.tags().entrySet().stream()
            .allMatch(
                tag ->
                    new GoExpression(tag.getValue())
                        .pattern()
                        .matcher(member.tags().getOrDefault(tag.getKey(), ""))
                        .find());
  }

  private static QueryHeard heard(String name, Bytes payload, String from, long patience) {
    return new QueryHeard(name, payload, from, System.currentTimeMillis() + patience, patience);
  }

  private JsonObject set(Object body) {
    StateSetRequest request = StateRequests.set(body);
    return here(
        () -> {
          checkChannel(request.channel());
          checkChannels(request.key(), request.value(), request.channel());
          return StateJson.encode(write(request));
        });
  }

  private JsonObject setAll(Object body) {
    Map<String, Bytes> values = StateRequests.setAll(body);
    return here(
        () -> {
          values.forEach((key, value) -> checkChannels(key, value, ""));
          state.setAll(self, values, 0, "");
          return new JsonObject();
        });
  }

  private StateEntry write(StateSetRequest request) {
    StateEntry entry = state.set(self, members.run(), request);
    if (request.ttlMillis() > 0) {
      data.clock()
          .at(
              new ContextScheduler(),
              data.now() + request.ttlMillis(),
              () ->
                  locked(
                      () -> {
                        state.expire(entry);
                        return entry;
                      }));
    }
    return entry;
  }

  private JsonObject get(Object body) {
    StateGetRequest request = StateRequests.get(body);
    String owner = request.peer().isEmpty() ? self : request.peer();
    return state
        .get(owner, request.key())
        .map(StateJson::encode)
        .orElseThrow(
            () ->
                FailureCode.NOT_FOUND.failure(
                    (request.peer().isEmpty() ? "this peer" : owner)
                        + " has no visible key "
                        + request.key()));
  }
}
