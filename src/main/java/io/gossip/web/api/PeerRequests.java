package io.gossip.web.api;

import io.gossip.bus.FailureCode;
import io.gossip.bus.WhyRequest;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.bus.internal.HttpRoute;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.Operation;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;

/** Passes bodies between HTTP and bus as they are: the peer checks them and names what is wrong. */
public final class PeerRequests {
  private final LocalBus bus;
  private final Addresses addresses;

  public PeerRequests(LocalBus bus, Addresses addresses) {
    this.bus = bus;
    this.addresses = addresses;
  }

  /** Forwards a request to an operation that has an HTTP route, with that route's timeout. */
  public Future<JsonObject> forward(Operation operation, JsonObject body) {
    return bus.request(
        operation.address(addresses.prefix()), body, operation.route().timeoutMillis());
  }

  public Future<JsonObject> list() {
    return bus.request(addresses.list(), new JsonObject());
  }

  public Future<JsonObject> stats() {
    return bus.request(addresses.stats(), new JsonObject());
  }

  Future<JsonObject> drift() {
    return forward(Operation.DRIFT, new JsonObject());
  }

  /** The list as it stood at some time; NOT_STARTED without a store. */
  Future<JsonObject> history(long at) {
    return bus.request(addresses.history(), new JsonObject().put("at", at));
  }

  /** What is stored of some time; NOT_STARTED without a store. */
  Future<JsonObject> film(JsonObject body) {
    return bus.request(addresses.film(), body);
  }

  /** The same with {@link BeforeFilm}; NOT_STARTED also with an application's own store. */
  Future<JsonObject> period(JsonObject body) {
    return bus.request(BeforeFilm.address(addresses.prefix()), body);
  }

  /** Keeps on record who did what; NOT_STARTED without a store. */
  public Future<JsonObject> keep(AuditEntry entry) {
    return bus.request(addresses.audit(), entry.toJson());
  }

  /** Stores a note in the history; NOT_STARTED without a store. */
  Future<JsonObject> keep(HistoryNote note) {
    return bus.request(addresses.historyNote(), note.toJson());
  }

  /** Who did what in a span of time; NOT_STARTED without a store. */
  public Future<JsonObject> audit(FilmRequest span) {
    return bus.request(addresses.auditList(), span.toJson());
  }

  /** Why a member is what it is; NOT_STARTED without a store, NOT_FOUND if it has no such name. */
  Future<JsonObject> why(WhyRequest request) {
    return bus.request(addresses.why(), request.toJson());
  }

  /** Whoever may post may not send to any address of the bus: answers come back here only. */
  public Future<JsonObject> query(JsonObject body) {
    checkQuery(body);
    return forward(Operation.QUERY, body);
  }

  /** Hands each ack and each answer on as it comes; the last ones may come after the whole. */
  public Future<JsonObject> query(
      JsonObject body, Handler<JsonObject> eachAck, Handler<JsonObject> eachResponse) {
    checkQuery(body);
    String replies = addresses.query() + "." + UUID.randomUUID();
    String acks = replies + ".acks";
    List<MessageConsumer<JsonObject>> listening =
        List.of(bus.listen(acks, eachAck), bus.listen(replies, eachResponse));
    JsonObject asked = body.copy().put("replyAddress", replies).put("ackAddress", acks);
    return forward(Operation.QUERY, asked)
        .onComplete(ended -> listening.forEach(MessageConsumer::unregister));
  }

  private static void checkQuery(JsonObject body) {
    for (String address : List.of("replyAddress", "ackAddress")) {
      if (body.containsKey(address)) {
        throw FailureCode.BAD_REQUEST.failure(address + " is not accepted over HTTP");
      }
    }
    if (body.getValue("timeoutMillis") instanceof Number millis
        && millis.longValue() > HttpRoute.MAX_WAIT_MILLIS) {
      throw FailureCode.BAD_REQUEST.failure(
          "timeoutMillis must be at most "
              + HttpRoute.MAX_WAIT_MILLIS
              + " over HTTP, was "
              + millis);
    }
  }

  /**
   * Asks for a key.
   *
   * @param owner {@code null} for this peer
   */
  Future<JsonObject> state(String owner, String key) {
    return bus.request(addresses.stateGet(), key(owner, key));
  }

  /** Asks for all keys of all members. */
  Future<JsonObject> states() {
    return states(null, null);
  }

  /**
   * Asks for many keys.
   *
   * @param owner {@code null} for all
   * @param key {@code null} for all
   */
  Future<JsonObject> states(String owner, String key) {
    return bus.request(addresses.stateList(), key(owner, key));
  }

  private static JsonObject key(String owner, String key) {
    JsonObject body = new JsonObject();
    if (owner != null) {
      body.put("peer", owner);
    }
    return key == null ? body : body.put("key", key);
  }
}
