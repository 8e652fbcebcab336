package io.gossip.cli.demo;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberCalls;
import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.HttpRoute;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.Operation;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Connects the dashboard, which runs outside all peers, to one of them at a time. To the dashboard,
 * a change of the peer looks like a restart. Thread-safe.
 */
final class Viewpoint implements MemberCalls {
  private static final Addresses ADDRESSES = new Addresses(Addresses.DEFAULT_PREFIX);
  private static final long REQUEST_MILLIS = 2 * HttpRoute.MAX_WAIT_MILLIS;

  /** How long the requests to the previous peer may take before it is broken. */
  private static final long FINISH_MILLIS = 1_500;

  /** The time in which the dashboard reads the new member list, so that it misses no event. */
  private static final long RELIST_MILLIS = 100;

  private final Vertx vertx;
  private final LocalBus here;
  private final Set<Promise<?>> pending = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Vertx peer;
  private volatile Runnable changed = () -> {};

  /** Serves the peer's event bus API in the dashboard's instance. */
  Viewpoint(Vertx vertx) {
    this.vertx = vertx;
    this.here = new LocalBus(vertx);
    for (Operation operation : Operation.values()) {
      String address = operation.address(ADDRESSES.prefix());
      here.serve(address, body -> forward(there -> request(there, address, (JsonObject) body)));
    }
    LocalMember.of(vertx, ADDRESSES.prefix()).useCalls(this);
  }

  void onChange(Runnable listener) {
    changed = listener;
  }

  /** Passes on a peer's events whenever it is the one that is shown. */
  void listenTo(Vertx candidate) {
    for (String address :
        List.of(
            ADDRESSES.members(),
            ADDRESSES.conflict(),
            ADDRESSES.partition(),
            ADDRESSES.foreign(),
            ADDRESSES.recovery(),
            ADDRESSES.sharedData(),
            ADDRESSES.events())) {
      new LocalBus(candidate)
          .listen(
              address,
              event -> {
                if (shows(candidate)) {
                  here.publish(address, event);
                }
              });
    }
  }

  boolean shows(@Nullable Vertx candidate) {
    return Objects.equals(candidate, peer);
  }

  /** Shows another peer, or none. Succeeds once the previous one is no longer needed. */
  Future<?> show(@Nullable Vertx next) {
    peer = next;
    List<Promise<?>> earlier = List.copyOf(pending);
    changed.run();
    return Future.join(earlier.stream().map(Promise::future).toList())
        .timeout(FINISH_MILLIS, TimeUnit.MILLISECONDS)
        .eventually(
            () -> {
              earlier.forEach(request -> request.tryFail(unavailable()));
              return vertx.timer(RELIST_MILLIS);
            })
        .otherwiseEmpty();
  }

  private <T> Future<T> forward(Function<Vertx, Future<T>> request) {
    Vertx shown = peer;
    if (shown == null) {
      return Future.failedFuture(unavailable());
    }
    Promise<T> response = Promise.promise();
    pending.add(response);
    Future.succeededFuture(shown)
        .compose(request)
        .onComplete(response::tryComplete, response::tryFail);
    return response.future().onComplete(done -> pending.remove(response));
  }

  private static RuntimeException unavailable() {
    return FailureCode.NOT_STARTED.failure("no peer of the demo is running");
  }

  /** A query names the addresses to which its responses are sent as they arrive. */
  private Future<JsonObject> request(Vertx shown, String address, JsonObject body) {
    LocalBus there = new LocalBus(shown);
    List<MessageConsumer<?>> responses = new ArrayList<>();
    for (String field : List.of("replyAddress", "ackAddress")) {
      if (body.getValue(field) instanceof String to) {
        responses.add(there.listen(to, response -> here.send(to, response)));
      }
    }
    return there
        .request(address, body, REQUEST_MILLIS)
        .onComplete(done -> responses.forEach(MessageConsumer::unregister));
  }

  @Override
  public Future<Bytes> call(String member, String endpoint, Bytes payload, long timeoutMillis) {
    return forward(shown -> callsOf(shown).call(member, endpoint, payload, timeoutMillis));
  }

  @Override
  public Future<Bytes> relay(
      String via, String member, String endpoint, Bytes payload, long timeoutMillis) {
    return forward(shown -> callsOf(shown).relay(via, member, endpoint, payload, timeoutMillis));
  }

  @Override
  public Runnable serve(String endpoint, Endpoint handler) {
    throw new UnsupportedOperationException("the dashboard is not a member");
  }

  private static MemberCalls callsOf(Vertx shown) {
    MemberCalls calls = LocalMember.of(shown, ADDRESSES.prefix()).calls();
    if (calls == null) {
      throw unavailable();
    }
    return calls;
  }
}
