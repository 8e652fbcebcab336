package io.gossip.web.api;

import io.gossip.bus.FailureCode;
import io.gossip.bus.Why;
import io.gossip.bus.WhyRequest;
import io.gossip.bus.internal.ConditionJson;
import io.gossip.bus.internal.HttpRoute;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.Operation;
import io.gossip.isolation.Workers;
import io.gossip.member.Member;
import io.gossip.member.internal.Condition;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.web.http.CoalescedResponses;
import io.gossip.web.http.JsonResponse;
import io.gossip.web.http.Problem;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;

/** What the peer knows, to read. */
public final class PeerRoutes {
  private final PeerRequests peer;
  private final PeerWatch watch;
  private final EventLog log;
  private final RttTable rtts;
  private final CoalescedResponses shared = new CoalescedResponses();

  public PeerRoutes(PeerRequests peer, PeerWatch watch, EventLog log) {
    this.log = log;
    this.rtts = new RttTable(peer);
    this.peer = peer;
    this.watch = watch;
  }

  public void mount(Router router, String api) {
    router.get(api + "/members").handler(this::members);
    router.get(api + "/members/:name").handler(rc -> answer(rc, member(PathParameters.member(rc))));
    router.get(api + "/members/:name/why").handler(rc -> shared.answer(rc, () -> why(rc)));
    router.get(api + "/stats").handler(rc -> answer(rc, stats()));
    router.get(api + "/rtts").handler(rc -> answer(rc, rtts.get(tag(rc))));
    router.get(api + "/state").handler(rc -> answer(rc, state(rc)));
    for (Operation operation : Operation.values()) {
      if (operation.hasRoute() && operation.route().access() == HttpRoute.Access.READER) {
        router.get(api + "/" + operation.route().path()).handler(rc -> read(rc, operation));
      }
    }
  }

  private void read(RoutingContext rc, Operation operation) {
    JsonObject request = withParameters(new JsonObject(), rc, operation.route());
    if (operation.route().coalesced()) {
      shared.answer(rc, () -> peer.forward(operation, request));
    } else {
      answer(rc, peer.forward(operation, request));
    }
  }

  /** Adds the route's query and path parameters to a request, replacing fields of the same name. */
  public static JsonObject withParameters(JsonObject request, RoutingContext rc, HttpRoute route) {
    for (String name : route.queryParameters()) {
      String value = rc.request().getParam(name);
      if (value != null) {
        request.put(name, value);
      }
    }
    route.pathParameters().forEach(name -> request.put(name, PathParameters.get(rc, name)));
    return request;
  }

  /** A peer whose name another has taken does not know that it is the one to name as a problem. */
  private Future<JsonObject> stats() {
    return peer.stats()
        .map(
            stats -> {
              if (!watch.nameLost().isEmpty()) {
                JsonArray problems = new JsonArray().add(watch.nameLost());
                stats.getJsonArray("problems", new JsonArray()).forEach(problems::add);
                stats.put("problems", problems);
              }
              return stats;
            });
  }

  private Future<JsonObject> state(RoutingContext rc) {
    String owner = rc.request().getParam("peer");
    String key = rc.request().getParam("key");
    return key == null ? peer.states(owner, rc.request().getParam("only")) : peer.state(owner, key);
  }

  public static void answer(RoutingContext rc, Future<JsonObject> answer) {
    answer
        .compose(json -> JsonResponse.of(rc.vertx(), json))
        .onComplete(written -> written.send(rc), problem -> Problem.send(rc, problem));
  }

  private Future<JsonObject> why(RoutingContext rc) {
    String at = rc.request().getParam("at");
    JsonObject body = new JsonObject().put("name", PathParameters.member(rc));
    try {
      WhyRequest request = WhyRequest.of(at == null ? body : body.put("at", Long.valueOf(at)));
      return peer.why(request).recover(problem -> withoutStore(rc, request, problem));
    } catch (NumberFormatException e) {
      return Future.failedFuture(
          FailureCode.BAD_REQUEST.failure("at must be epoch milliseconds, was \"" + at + "\""));
    } catch (ReplyException e) {
      return Future.failedFuture(e);
    }
  }

  /**
   * What this start of the peer has shown since and lists now, if there is no store. With one, no
   * event is told that it does not hold: what was told has to be there after a crash.
   */
  private Future<JsonObject> withoutStore(
      RoutingContext rc, WhyRequest request, Throwable problem) {
    List<String> events = Why.noStore(problem) ? log.events() : List.of();
    HistoryStart start = Why.noStore(problem) ? log.start() : HistoryStart.COMPLETE;
    return Why.unknown(problem)
        ? peer.list()
            .compose(list -> Workers.COMPUTE.run(rc.vertx(), () -> ofList(request, events, list)))
            .compose(told -> ofNow(request, told))
            .map(why -> withSentences(why, start.addTo(why.sentences())))
            // The store's refusal says where its history begins.
            .recover(
                none ->
                    Future.failedFuture(
                        Why.noStore(problem) || !Why.unknown(none) ? none : problem))
            .map(Why::toJson)
        : Future.failedFuture(problem);
  }

  private static Told ofList(WhyRequest request, List<String> events, JsonObject list) {
    List<Member> members = MemberJson.decode(list.getJsonArray("members"));
    return new Told(
        Why.ofList(request, EventLog.read(events), members),
        members.stream().anyMatch(each -> each.self() && request.isAbout(each)));
  }

  /** What is wrong with the peer itself, and who votes, is known for now only. */
  private Future<Why> ofNow(WhyRequest request, Told told) {
    Why why = told.why();
    return request.at().isEmpty()
        ? stats()
            .map(
                stats ->
                    (told.ofPeer() ? why.withProblems(stats) : withRejectedKey(why, stats))
                        .withVote(stats))
            .otherwise(why)
        : Future.succeededFuture(why);
  }

  /** A member that is rejected for its signing key looks failed, although it is running. */
  private static Why withRejectedKey(Why why, JsonObject stats) {
    List<String> sentences = new ArrayList<>(why.sentences());
    for (Condition condition : ConditionJson.of(stats)) {
      if (condition.code().equals(Condition.SIGNING_KEY)
          && condition.members().contains(why.name())) {
        sentences.add(Math.min(1, sentences.size()), condition.text() + ".");
      }
    }
    return withSentences(why, sentences);
  }

  private static Why withSentences(Why why, List<String> sentences) {
    return new Why(why.name(), why.state(), why.since(), sentences, why.events(), why.vote());
  }

  /**
   * An explanation.
   *
   * @param ofPeer whether it is of the peer that we ask
   */
  private record Told(Why why, boolean ofPeer) {}

  private static String tag(RoutingContext rc) {
    String by = rc.request().getParam("by");
    return by == null ? "" : by;
  }

  private void members(RoutingContext rc) {
    String at = rc.request().getParam("at");
    if (at == null) {
      answer(rc, list());
    } else {
      shared.answer(rc, () -> list(at));
    }
  }

  private Future<JsonObject> list(String at) {
    return at.matches("\\d{1,18}")
        ? peer.history(Long.parseLong(at))
        : Future.failedFuture(
            FailureCode.BAD_REQUEST.failure("at must be epoch milliseconds, was \"" + at + "\""));
  }

  private Future<JsonObject> list() {
    return peer.list().onSuccess(list -> watch.seen(list.getString("run")));
  }

  private Future<JsonObject> member(String name) {
    return list()
        .map(
            list ->
                list.getJsonArray("members").stream()
                    .map(JsonObject.class::cast)
                    .filter(member -> name.equals(member.getString("name")))
                    .findFirst()
                    .orElseThrow(() -> FailureCode.NOT_FOUND.failure("no member named " + name)));
  }
}
