package io.gossip.integration.cluster;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.bus.Why;
import io.gossip.bus.WhyRequest;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.Operation;
import io.gossip.integration.cluster.eventbus.CallbackThread;
import io.gossip.isolation.UserJson;
import io.gossip.shareddata.DataNode;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Relays a peer's event bus API to another Vert.x instance in the same process: requests in one
 * direction, events and queries in the other.
 */
final class GossipRelay extends VerticleBase {
  /** Callers have their own timeouts. This one only frees requests that are never answered. */
  private static final long LONGEST_MILLIS = 3_700_000;

  private final InnerPeer peer;
  private final CallbackThread callbacks;
  private final DataNode data;

  private final List<MessageConsumer<?>> consumers = new ArrayList<>();
  private Runnable end = () -> {};

  /**
   * Creates a relay.
   *
   * @param callbacks sends everything from the peer, in order, because sending runs the
   *     application's interceptors
   * @param data provides the locks for leader elections
   */
  GossipRelay(InnerPeer peer, CallbackThread callbacks, DataNode data) {
    this.peer = peer;
    this.callbacks = callbacks;
    this.data = data;
  }

  /** The request addresses of the peer and its store. */
  static List<String> requests(Addresses of) {
    return Arrays.stream(Operation.values()).map(each -> each.address(of.prefix())).toList();
  }

  /** The addresses on which the peer publishes. */
  static List<String> published(Addresses of) {
    return List.of(
        of.members(),
        of.conflict(),
        of.partition(),
        of.foreign(),
        of.recovery(),
        of.sharedData(),
        of.events(),
        of.messages(),
        of.state());
  }

  @Override
  public Future<?> start() {
    Addresses addresses = peer.addresses();
    LocalBus here = new LocalBus(vertx);
    LocalBus there = new LocalBus(peer.vertx());
    consumers.add(here.serve(addresses.lead(), data.services()::lead));
    for (String address : requests(addresses)) {
      consumers.add(
          here.serve(
              address,
              body ->
                  callbacks.after(
                      ask(here, there, address, body)
                          .compose(answer -> withVote(address, body, answer)))));
    }
    for (String address : published(addresses)) {
      consumers.add(
          there.listen(address, news -> callbacks.execute(() -> here.publish(address, news))));
    }
    Handler<DeliveryContext<Object>> queries = sent -> answer(here, addresses.queries(""), sent);
    peer.vertx().eventBus().addOutboundInterceptor(queries);
    LocalMember member = peer.localMember();
    member.registerIn(vertx, addresses.prefix());
    end =
        () -> {
          member.withdrawFrom(vertx, addresses.prefix());
          peer.vertx().eventBus().removeOutboundInterceptor(queries);
        };
    return callbacks.after(
        Future.all(consumers.stream().map(MessageConsumer::completion).toList()));
  }

  @Override
  public Future<?> stop() {
    end.run();
    return callbacks.after(
        Future.join(consumers.stream().map(MessageConsumer::unregister).toList()));
  }

  private Future<JsonObject> ask(
      LocalBus here, LocalBus there, String address, @Nullable Object body) {
    if (body != null && !(body instanceof JsonObject)) {
      return Future.failedFuture(
          FailureCode.BAD_REQUEST.failure(
              "the body must be a JSON object, was " + UserJson.shown(body)));
    }
    JsonObject request = body == null ? new JsonObject() : (JsonObject) body;
    List<MessageConsumer<?>> answers = new ArrayList<>();
    for (Map.Entry<String, Object> field : request) {
      // A query names the addresses to which its responses are sent as they arrive.
      if (field.getKey().matches("(reply|ack)Address") && field.getValue() instanceof String to) {
        answers.add(there.listen(to, answer -> callbacks.execute(() -> here.send(to, answer))));
      }
    }
    return there
        .request(address, request, LONGEST_MILLIS)
        .onComplete(ended -> answers.forEach(MessageConsumer::unregister));
  }

  /** Adds a member's part in the Raft group to its explanation, which comes from the store. */
  private Future<JsonObject> withVote(String address, @Nullable Object body, JsonObject answer) {
    Addresses of = peer.addresses();
    return address.equals(of.why()) && body != null && WhyRequest.of(body).at().isEmpty()
        ? peer.node()
            .stats()
            .map(stats -> Why.ofJson(answer).withVote(stats).toJson())
            .otherwise(answer)
        : Future.succeededFuture(answer);
  }

  /**
   * Forwards an incoming query to the application. Only the application knows the query names, so
   * no consumer can be registered in advance, and an interceptor takes the queries instead.
   */
  private void answer(LocalBus here, String queries, DeliveryContext<Object> sent) {
    Message<Object> question = sent.message();
    if (question.address().startsWith(queries) && question.body() instanceof JsonObject body) {
      callbacks.execute(
          () ->
              here.request(question.address(), body, LONGEST_MILLIS)
                  .onComplete(question::reply, problem -> question.reply(FailureCode.of(problem))));
    } else {
      sent.next();
    }
  }
}
