package io.gossip.web.api;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.ServicesEndpoint;
import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.bus.internal.Operation;
import io.gossip.isolation.UserJson;
import io.gossip.isolation.Workers;
import io.gossip.web.http.CoalescedResponses;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The requests about keyed services and singletons. Other members are asked only while a client
 * waits for the result, so an unused dashboard causes no traffic. Confined to one event loop.
 */
@NullMarked
public final class ServiceRoutes {
  /** All clients share a round of questions for this long. */
  private static final long SHARED_MILLIS = 1_000;

  private final Vertx vertx;
  private final String prefix;
  private final PeerRequests peer;
  private final CoalescedResponses shared = new CoalescedResponses();
  private @Nullable Future<JsonObject> activity;
  private boolean called;

  public ServiceRoutes(Vertx vertx, String prefix, PeerRequests peer) {
    this.vertx = vertx;
    this.prefix = prefix;
    this.peer = peer;
  }

  /** Adds the routes for readers. Their responses contain no key. */
  public void mount(Router router, String api) {
    router.get(api + "/services").handler(rc -> shared.answer(rc, () -> services(rc)));
    router
        .get(api + "/members/:name/services")
        .handler(rc -> shared.answer(rc, () -> ofMember(PathParameters.member(rc))));
  }

  private Future<JsonObject> services(RoutingContext rc) {
    String wanted = rc.request().getParam("activity", "false");
    return switch (wanted) {
      case "true" -> withActivity();
      case "false" -> list().compose(list -> onWorker(list::toJson));
      default -> throw bad("activity must be true or false, was \"" + wanted + "\"");
    };
  }

  private Future<JsonObject> withActivity() {
    Future<JsonObject> round = activity;
    if (round == null) {
      round = list().compose(this::askActivity);
      activity = round;
      round.onComplete(done -> vertx.setTimer(SHARED_MILLIS, due -> activity = null));
    }
    return round;
  }

  private Future<JsonObject> askActivity(ServiceList list) {
    // Callers do not announce themselves, so all peers are asked. That continues after the last
    // server has gone, for as long as calls are reported.
    List<String> members = list.peers(called || list.hasKeyed());
    return ask(members, ServicesEndpoint.activityRequest())
        .compose(
            answers ->
                onWorker(() -> new ServiceActivity(answers, System.currentTimeMillis()))
                    .onSuccess(reported -> called = !reported.called().isEmpty()))
        .compose(reported -> onWorker(() -> reported.addTo(list, members.size())));
  }

  private Future<JsonObject> ofMember(String name) {
    Future<JsonObject> consumers = peer.forward(Operation.CONSUMERS, new JsonObject());
    return Future.all(list(), consumers)
        .compose(
            all -> {
              ServiceList list = all.resultAt(0);
              if (!list.knows(name)) {
                throw FailureCode.NOT_FOUND.failure("no member named " + name);
              }
              return peer.forward(Operation.CLUSTER, new JsonObject())
                  .compose(
                      status ->
                          onWorker(
                              () -> MemberServices.of(name, list, consumers.result(), status)));
            });
  }

  /** Returns the busiest keys of a service. The caller must require the operator role. */
  public Future<JsonObject> busiestKeys(@Nullable String service) {
    return servers(service)
        .compose(
            servers -> {
              String name = servers.get(0).service();
              return ask(ServiceKeys.names(servers), ServicesEndpoint.keysRequest(name))
                  .map(answers -> ServiceKeys.busiest(name, answers));
            });
  }

  /** Finds a key without loading it. The caller must require the operator role. */
  public Future<JsonObject> locate(JsonObject request) {
    for (String field : request.fieldNames()) {
      if (!Set.of("service", "key").contains(field)) {
        throw bad("the fields must be service and key, but there is \"" + field + "\"");
      }
    }
    String key = ServiceKeys.checkKey(request.getValue("key"));
    return servers(request.getValue("service"))
        .compose(
            servers -> {
              String name = servers.get(0).service();
              List<KeyedAnnouncement> ranked = KeyedAnnouncement.ranked(servers, key);
              return ask(ServiceKeys.names(ranked), ServicesEndpoint.locateRequest(name, key))
                  .map(answers -> ServiceKeys.location(key, ranked, answers));
            });
  }

  /** Fails unless the service has a server. */
  private Future<List<KeyedAnnouncement>> servers(@Nullable Object service) {
    if (!(service instanceof String name) || name.isEmpty()) {
      return Future.failedFuture(
          bad("service must be the name of a keyed service, was " + UserJson.shown(service)));
    }
    return list()
        .map(
            list -> {
              if (list.servers(name).isEmpty()) {
                throw FailureCode.NOT_FOUND.failure("no member serves the keyed service " + name);
              }
              return list.servers(name);
            });
  }

  private Future<ServiceList> list() {
    return Future.all(peer.list(), peer.states(), peer.stats())
        .compose(
            all ->
                onWorker(() -> new ServiceList(all.resultAt(0), all.resultAt(1), all.resultAt(2))));
  }

  private Future<MemberAnswers> ask(Collection<String> members, JsonObject request) {
    return MemberAnswers.ask(vertx, LocalMember.of(vertx, prefix).calls(), members, request);
  }

  private <T> Future<T> onWorker(Callable<T> work) {
    return Workers.COMPUTE.run(vertx, work);
  }

  private static RuntimeException bad(String message) {
    return FailureCode.BAD_REQUEST.failure(message);
  }
}
