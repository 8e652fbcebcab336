package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.client.internal.SafeHandlers;
import io.gossip.isolation.ContextScheduler;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.services.keyed.FailureBatcher;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A continuously updated list of alive and suspect members, sorted by name and optionally filtered
 * by a tag such as {@code role=web}. Members that leave or fail are removed immediately. The list
 * can be read from any thread. Close it when it is no longer needed.
 */
public final class LiveGroup implements Registration {
  private final BusGossipClient client;
  private final Predicate<Member> belongs;
  private final Promise<List<Member>> ready = Promise.promise();
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final Registration following;
  private volatile List<Member> members = List.of();

  private final FailureBatcher batcher =
      new FailureBatcher(new ContextScheduler(), this::updateOwners);
  private final List<Listener> ownerListeners = new CopyOnWriteArrayList<>();
  private volatile List<Member> owners = List.of();
  private volatile boolean closed;

  /** Why the members are unknown; empty while the peer responds. */
  private volatile Optional<String> unknown = Optional.of("the peer has not responded yet");

  /** The context on which listeners are called; empty before the first list. */
  private volatile Optional<Context> context = Optional.empty();

  LiveGroup(BusGossipClient client, Predicate<Member> belongs) {
    this.client = client;
    this.belongs = belongs;
    this.following =
        client.follow(
            new MemberFollower() {
              @Override
              public void listed(MemberView view) {
                update(view, false);
              }

              @Override
              public void changed(MemberEvent event, MemberView view) {
                update(view, event.type() == MemberEventType.FAILED);
              }

              @Override
              public void lost(Throwable why) {
                unknown = Optional.of(String.valueOf(why.getMessage()));
                update(List.of(), false); // without a peer, the members are unknown
              }
            });
  }

  /** Returns the current members. The list is empty until {@link #ready} has succeeded. */
  public List<Member> members() {
    return members;
  }

  /** Returns a future that succeeds with the initial members. */
  public Future<List<Member>> ready() {
    return ready.future();
  }

  /**
   * Registers a handler that receives the current members, and is called again whenever a member is
   * added, is removed, or changes its address or tags. Calls are made sequentially on one event
   * loop.
   */
  public LiveGroup onChange(Handler<List<Member>> handler) {
    listen(listeners, handler, this::members);
    return this;
  }

  /** Calls {@link #requestAll(String, JsonObject, long)} with a timeout of five seconds. */
  public Future<Map<String, AsyncResult<JsonObject>>> requestAll(String name, JsonObject body) {
    return requestAll(name, body, DirectRequest.DEFAULT_TIMEOUT_MILLIS);
  }

  /**
   * Sends a {@linkplain GossipClient#request(String, String, JsonObject) request} to every member
   * of this group, including this peer if it belongs to it. The call waits for {@link #ready}, and
   * ends as soon as each member has responded or failed. At most 64 of its requests are in flight
   * at a time. Keep the group instead of creating one for each call.
   *
   * @param timeoutMillis 1 to 60,000; applies to the wait for the list, and to each request
   * @return each member's response or the cause of its failure, sorted by name. The call itself
   *     fails only if the timeout is invalid, or with NOT_STARTED if the members are unknown or the
   *     group is closed
   */
  public Future<Map<String, AsyncResult<JsonObject>>> requestAll(
      String name, JsonObject body, long timeoutMillis) {
    BusGossipClient.given("name", name);
    Buffer encoded = Bodies.buffer(body);
    return sendToAll(
        timeoutMillis,
        member ->
            client
                .request(member, name, encoded, timeoutMillis)
                .map(response -> Bodies.ofResponse(name, member, response)));
  }

  /** Calls {@link #requestAll(String, Buffer, long)} with a timeout of five seconds. */
  public Future<Map<String, AsyncResult<Buffer>>> requestAll(String name, Buffer body) {
    return requestAll(name, body, DirectRequest.DEFAULT_TIMEOUT_MILLIS);
  }

  /** Like {@link #requestAll(String, JsonObject, long)}, for any body and response. */
  public Future<Map<String, AsyncResult<Buffer>>> requestAll(
      String name, Buffer body, long timeoutMillis) {
    BusGossipClient.given("name", name);
    Buffer copy = BusGossipClient.given("body", body).copy();
    return sendToAll(timeoutMillis, member -> client.request(member, name, copy, timeoutMillis));
  }

  private <T> Future<Map<String, AsyncResult<T>>> sendToAll(
      long timeoutMillis, Function<String, Future<T>> request) {
    return GroupRequest.await(closed ? Future.succeededFuture() : ready(), timeoutMillis)
        .compose(waited -> GroupRequest.send(knownMembers(), request));
  }

  /** Throws instead of returning an empty list that a caller would take for an empty group. */
  private List<Member> knownMembers() {
    List<Member> current = members;
    Optional<String> why =
        closed ? Optional.of("the group is closed") : unknown.filter(any -> current.isEmpty());
    if (why.isPresent()) {
      throw new NotDeliveredException(
          FailureCode.NOT_STARTED, "the members are unknown: " + why.get());
    }
    return current;
  }

  /** The members that own keys. Unlike {@link #members}, this list loses failed ones in batches. */
  List<Member> owners() {
    return owners;
  }

  void onOwnersChange(Handler<List<Member>> handler) {
    listen(ownerListeners, handler, this::owners);
  }

  private void listen(
      List<Listener> all, Handler<List<Member>> handler, Supplier<List<Member>> current) {
    Listener listener = new Listener(handler);
    all.add(listener);
    context.ifPresent(loop -> loop.runOnContext(now -> listener.tell(current.get())));
  }

  /**
   * Assigns keys to these members with equal weights, and reads zones from the tag {@code zone}.
   */
  public KeyOwnership ownership() {
    return ownership(new OwnershipOptions());
  }

  /** Assigns keys to these members. Keep the result instead of calling this for each lookup. */
  public KeyOwnership ownership(OwnershipOptions options) {
    return new KeyOwnership(
        client, this, Objects.requireNonNull(options, "options must not be null"));
  }

  /**
   * Stops the updates. {@link #members} keeps its last value, and handlers are no longer called.
   */
  @Override
  public Future<Void> close() {
    closed = true;
    return following.close();
  }

  private void update(MemberView view, boolean failure) {
    context = Optional.of(Vertx.currentContext());
    update(
        view.members().stream()
            .filter(member -> aliveOrSuspect(member) && belongs.test(member))
            .sorted(Comparator.comparing(Member::name))
            .toList(),
        failure);
    unknown = Optional.empty();
    ready.tryComplete(members);
  }

  private void update(List<Member> now, boolean failure) {
    List<Member> before = members;
    members = now;
    if (failure && now.size() < before.size()) {
      batcher.failed();
    } else if (!batcher.holding() || !Shown.of(now).equals(Shown.of(before))) {
      batcher.flush();
    }
    listeners.forEach(listener -> listener.tell(now));
  }

  private void updateOwners() {
    if (!closed) {
      owners = members;
      ownerListeners.forEach(listener -> listener.tell(owners));
    }
  }

  static boolean aliveOrSuspect(Member member) {
    return member.state() == MemberState.ALIVE || member.state() == MemberState.SUSPECT;
  }

  /** A registered handler; called on the group's context only. */
  private static final class Listener {
    private final Handler<List<Member>> handler;
    private Optional<List<Shown>> told = Optional.empty();

    Listener(Handler<List<Member>> handler) {
      this.handler = handler;
    }

    void tell(List<Member> members) {
      List<Shown> now = Shown.of(members);
      if (!told.equals(Optional.of(now))) {
        told = Optional.of(now);
        SafeHandlers.on(members, handler);
      }
    }
  }

  /** The fields whose change notifies listeners. A brief suspicion is not such a change. */
  private record Shown(String name, MemberAddress address, Map<String, String> tags) {
    static List<Shown> of(List<Member> members) {
      return members.stream()
          .map(each -> new Shown(each.name(), each.address(), each.tags()))
          .toList();
    }
  }
}
