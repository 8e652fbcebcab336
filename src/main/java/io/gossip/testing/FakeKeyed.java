package io.gossip.testing;

import io.gossip.assembly.MemberCalls;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.StateJson;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.bus.internal.KeyedBodies;
import io.gossip.client.ActiveKey;
import io.gossip.client.KeyedOptions;
import io.gossip.client.KeyedRequest;
import io.gossip.isolation.Contexts;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.services.keyed.Batch;
import io.gossip.services.keyed.BatchCodec;
import io.gossip.services.keyed.KeyedEffects;
import io.gossip.services.keyed.KeyedEndpoint;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Settings;
import io.gossip.services.keyed.Status;
import io.gossip.services.keyed.Task;
import io.gossip.services.keyed.Transfer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The keyed services of fake members. Each fake server is a real endpoint, so keys move as they do
 * in a cluster. Guarded by the fake peer's lock.
 */
@NullMarked
final class FakeKeyed implements MemberCalls {
  /** A fake member that fails has crashed, so no takeover waits for it. */
  private static final Settings SETTINGS =
      new Settings(
          false,
          KeyedOptions.DEFAULT_MAX_ACTIVE_KEYS,
          KeyedOptions.DEFAULT_IDLE_MILLIS,
          KeyedOptions.DEFAULT_TIMEOUT_MILLIS,
          0);

  private record Address(String member, String endpoint) {}

  private final Object lock;
  private final Context context;
  private final FakeMembers members;
  private final FakeState state;
  private final KeyedBodies bodies;
  private final Map<Address, Endpoint> endpoints = new HashMap<>();
  private long lastSession;

  FakeKeyed(Object lock, Vertx vertx, FakeMembers members, FakeState state) {
    this.lock = lock;
    this.context = Contexts.detached(vertx);
    this.members = members;
    this.state = state;
    this.bodies = new KeyedBodies(vertx.eventBus());
  }

  void addServer(String member, String service, Function<KeyedRequest, @Nullable Object> handler) {
    if (members.get(member).self()) {
      throw new IllegalArgumentException("member must be another member, was " + member);
    }
    Server server = new Server(member, KeyedAnnouncement.checkService(service), handler);
    endpoints.put(server.address, server);
    server.endpoint.addWorker(1, SETTINGS);
    server.endpoint.flush(now());
    server.endpoint.announced(server.endpoint.status());
    server.endpoint.flush(now());
  }

  /** Ends everything that fake members run, as a restart of this peer forgets them. */
  void removeServers() {
    endpoints.values().removeIf(Server.class::isInstance);
  }

  @Override
  public Future<Bytes> call(String member, String endpoint, Bytes payload, long timeoutMillis) {
    return deliver(FakeGossip.SELF, new Address(member, endpoint), payload, timeoutMillis);
  }

  @Override
  public Future<Bytes> relay(
      String via, String member, String endpoint, Bytes payload, long timeoutMillis) {
    return call(member, endpoint, payload, timeoutMillis);
  }

  private Future<Bytes> deliver(String from, Address to, Bytes payload, long timeoutMillis) {
    synchronized (lock) {
      Endpoint endpoint = endpoints.get(to);
      return endpoint != null && present().contains(to.member)
          ? endpoint.handle(from, payload, timeoutMillis)
          : Future.failedFuture(
              new NotDeliveredException(
                  FailureCode.NOT_STARTED, "member " + to.member + " has no " + to.endpoint));
    }
  }

  @Override
  public Runnable serve(String endpoint, Endpoint handler) {
    Address address = new Address(FakeGossip.SELF, endpoint);
    synchronized (lock) {
      if (endpoints.putIfAbsent(address, handler) != null) {
        throw new IllegalStateException("the endpoint " + endpoint + " is already registered");
      }
    }
    return () -> {
      synchronized (lock) {
        endpoints.remove(address, handler);
      }
    };
  }

  private Set<String> present() {
    return members.present().stream().map(Member::name).collect(Collectors.toSet());
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private final class Server implements Endpoint, KeyedEffects {
    final Address address;
    final KeyedEndpoint endpoint;
    private final String service;
    private final Function<KeyedRequest, @Nullable Object> handler;
    private boolean announcedExclusive;

    Server(String member, String service, Function<KeyedRequest, @Nullable Object> handler) {
      this.address = new Address(member, KeyedAnnouncement.key(service));
      this.endpoint = new KeyedEndpoint(member, ++lastSession, this);
      this.service = service;
      this.handler = handler;
      later(this::tick);
    }

    private void tick() {
      endpoint.tick(now());
      context.owner().setTimer(KeyedEndpoint.TICK_MILLIS, due -> later(this::tick));
    }

    private void later(Runnable input) {
      context.runOnContext(
          turn -> {
            synchronized (lock) {
              if (equals(endpoints.get(address))) {
                endpoint.members(now(), present());
                input.run();
                endpoint.flush(now());
              }
            }
          });
    }

    @Override
    public Future<Bytes> handle(String from, Bytes batch, long timeoutMillis) {
      endpoint.members(now(), present());
      if (announcedExclusive != applicationIsExclusive()) {
        announce(endpoint.status());
      }
      Bytes ack = BatchCodec.encode(endpoint.received(now(), from, BatchCodec.decodeBatch(batch)));
      later(() -> {});
      return Future.succeededFuture(ack);
    }

    @Override
    public void send(Transfer transfer) {
      Address to = new Address(transfer.member(), address.endpoint);
      Bytes batch = BatchCodec.encode(transfer.batch());
      later(
          () ->
              deliver(address.member, to, batch, SETTINGS.timeoutMillis())
                  .map(BatchCodec::decodeAck)
                  .onComplete((ack, cause) -> later(() -> sent(transfer, ack))));
    }

    private void sent(Transfer transfer, Batch.@Nullable Ack ack) {
      if (ack == null) {
        endpoint.transferFailed(now(), transfer, Transfer.Failure.NOT_DELIVERED);
      } else {
        endpoint.acknowledged(now(), transfer, ack);
      }
    }

    @Override
    public void announce(Status status) {
      announcedExclusive = applicationIsExclusive();
      JsonObject value = new KeyedAnnouncement(service, status, announcedExclusive, 0).toJson();
      state.set(address.member, address.endpoint, StateJson.bytes(value), 0, "");
    }

    /** A fake server announces the application's option, so that health sees no disagreement. */
    private boolean applicationIsExclusive() {
      return state.list().entries().stream()
          .filter(
              entry -> entry.peer().equals(FakeGossip.SELF) && entry.key().equals(address.endpoint))
          .flatMap(entry -> KeyedAnnouncement.of(entry).stream())
          .anyMatch(KeyedAnnouncement::exclusive);
    }

    @Override
    public void load(Task task) {
      later(() -> endpoint.loaded(now(), task, null));
    }

    @Override
    public void handle(Task task, Bytes request) {
      later(() -> endpoint.handled(now(), task, run(task, request)));
    }

    private Result run(Task task, Bytes payload) {
      try {
        KeyedBodies.Content content = bodies.decode(payload);
        KeyedRequest request =
            new KeyedRequest(new ActiveKey(task.key(), 0), content.body(), content.headers());
        return Result.success(bodies.encodeResponse(handler.apply(request)));
      } catch (RuntimeException | AssertionError e) {
        ReplyException failure = FailureCode.of(e);
        return Result.failure(
            Result.Kind.FAILED, failure.failureCode(), String.valueOf(failure.getMessage()));
      }
    }

    @Override
    public void release(Task task) {
      later(() -> endpoint.released(now(), task, true));
    }

    @Override
    public void readRoster() {
      throw new IllegalStateException("a fake server is not exclusive");
    }

    @Override
    public void changeRoster(long token, List<Status> servers) {
      readRoster();
    }

    @Override
    public void warn(String problem) {}
  }
}
