package io.gossip.testing;

import io.gossip.bus.EventHeard;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.StateJson;
import io.gossip.bus.internal.Addresses;
import io.gossip.client.KeyedRequest;
import io.gossip.isolation.UserJson;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A replacement for {@code GossipVerticle} in application tests. It handles the same event bus
 * addresses, so {@link io.gossip.client.GossipClient} and code built on it work unchanged. The test
 * makes members join, fail and leave by calling methods, without sockets or delays.
 *
 * <pre>{@code
 * FakeGossip fake = FakeGossip.create(vertx);
 * fake.join("db-1", Map.of("role", "db"));
 * vertx.deployVerticle(new ShopVerticle()).onSuccess(id -> fake.fail("db-1"));
 * }</pre>
 *
 * <p>Until the fake is closed, {@code Gossip.start} shares it and reads no configuration.
 * Undeploying the application does not close it.
 *
 * <p>{@code Gossip.sharedData()} returns maps, counters and fenced locks that belong to this fake.
 * They encode keys and values as the real ones do, but have no size limits.
 *
 * <p>The fake accepts 1,346 bytes in a message to all members or a channel, whereas the real limit
 * is lower with long names or encryption.
 *
 * <p>This class is thread-safe. The application receives changes over the event bus, on its own
 * event loop, in the order of the calls.
 */
public final class FakeGossip {
  /** The member name of the application's own peer. */
  public static final String SELF = "self";

  private static final long MAX_ADVANCE_DAYS = 36_500;

  private final FakePeer peer;

  private FakeGossip(FakePeer peer) {
    this.peer = peer;
  }

  /** Creates a cluster that contains only the application's peer, at the default address. */
  public static FakeGossip create(Vertx vertx) {
    return create(vertx, Addresses.DEFAULT_PREFIX);
  }

  /**
   * Creates a cluster that contains only the application's peer.
   *
   * @param address the peer's {@code address} option
   */
  public static FakeGossip create(Vertx vertx, String address) {
    return new FakeGossip(new FakePeer(vertx, new Addresses(address), SELF));
  }

  /** Adds a member without tags. */
  public Member join(String name) {
    return join(name, Map.of());
  }

  /**
   * Adds a member, or brings back one that has left or failed. As with a real peer, the return of a
   * failed member is published as {@code member-alive}. Neither return is a {@linkplain
   * #restart(String) restart}.
   */
  public Member join(String name, Map<String, String> tags) {
    return peer.locked(() -> peer.members().join(name, tags, ""));
  }

  /** Replaces a member's tags. */
  public Member tags(String name, Map<String, String> tags) {
    return peer.locked(() -> peer.members().tags(name, tags));
  }

  /** Marks a member as suspect. It still counts as a live member. */
  public Member suspect(String name) {
    return peer.locked(
        () ->
            peer.members()
                .state(name, MemberEventType.SUSPECT, MemberState.SUSPECT, "suspected by " + SELF));
  }

  /** Marks a suspect member as alive again. */
  public Member refute(String name) {
    return peer.locked(
        () ->
            peer.members()
                .state(name, MemberEventType.ALIVE, MemberState.ALIVE, "refuted a suspicion"));
  }

  /** Marks a member as failed, as after a confirmed crash. */
  public Member fail(String name) {
    return peer.locked(
        () ->
            peer.members()
                .state(
                    name,
                    MemberEventType.FAILED,
                    MemberState.DEAD,
                    "declared failed by " + SELF + ": no response"));
  }

  /** Makes a member leave gracefully, which deletes its transient keys. */
  public Member leave(String name) {
    return peer.locked(
        () -> {
          peer.members()
              .state(
                  name, MemberEventType.UPDATE, MemberState.LEAVING, "announced a graceful leave");
          peer.state().deleteTransientKeys(name);
          return peer.members().state(name, MemberEventType.LEAVE, MemberState.LEFT, "left");
        });
  }

  /** Removes a member that has left or failed, together with its keys. Registers and sets stay. */
  public void forget(String name) {
    peer.locked(
        () -> {
          peer.members().forget(name);
          peer.state().forget(name);
          return name;
        });
  }

  /**
   * Simulates a restart of this peer without a store. Other members must {@link #join} again, the
   * application's shared state and locks are lost, and event sequence numbers restart. Maps and
   * counters are kept.
   */
  public void restart() {
    peer.locked(
        () -> {
          peer.restart();
          return SELF;
        });
  }

  /**
   * Restarts another member, which keeps its tags, responses and all but its transient keys. The
   * event is {@code restarted}: {@code member-join} after a leave, {@code member-alive} after a
   * suspicion or failure, and otherwise {@code member-update}.
   */
  public Member restart(String name) {
    return peer.locked(
        () -> {
          // First, or the keys of a failed member would return for a moment.
          if (!name.equals(SELF)) {
            peer.state().deleteTransientKeys(name);
          }
          return peer.members().restart(name);
        });
  }

  /**
   * Gives {@code GossipClient.leader} mandates with fencing tokens, as on a member with shared
   * data. Exclusive singletons and keyed services always have them. Call it before deploying the
   * application.
   */
  public FakeGossip enableConsensus() {
    peer.enableConsensus();
    return this;
  }

  /**
   * Makes another member run a singleton verticle until it fails or leaves. If the application runs
   * it, its instance stops, as when a partition heals.
   */
  public void singleton(String member, String name) {
    peer.runSingleton(member, name);
  }

  /**
   * Makes another member serve a keyed service while it is live. It takes its share of the keys, so
   * the application releases those, and its requests for them go to the handler.
   *
   * @param handler returns the response to a request, or throws to fail it
   */
  public void serveKeyed(String member, String service, Function<KeyedRequest, Object> handler) {
    peer.locked(
        () -> {
          peer.keyed().addServer(member, service, handler);
          return member;
        });
  }

  /**
   * Reports a lost Raft quorum in the statistics until the application or the test recovers.
   * Meanwhile, exclusive services stop, {@linkplain #enableConsensus agreed mandates} end, and
   * calls of {@code Gossip.sharedData()} fail at once with a {@code TimeoutException} and have no
   * effect. The data and the held locks outlast the loss. {@code vertx.sharedData()} is not
   * affected.
   *
   * @param missing the unreachable voters, at least one
   */
  public QuorumLoss loseQuorum(String... missing) {
    return peer.locked(
        () -> {
          QuorumLoss loss = peer.raft().loseQuorum(List.of(missing));
          peer.data().quorumLost();
          return loss;
        });
  }

  /**
   * Reports conflicting shared data in the statistics until the application chooses one of the IDs
   * with {@code GossipClient.recover(String)}. Maps, locks and counters keep working.
   *
   * @param dataIds at least two different IDs
   */
  public SharedDataConflict conflictData(long... dataIds) {
    return peer.locked(() -> peer.raft().conflict(dataIds));
  }

  /** Simulates an automatic recovery from a lost Raft quorum. */
  public Recovery recover() {
    return peer.locked(() -> peer.raft().recover(""));
  }

  /**
   * Moves the clock of scheduled jobs and expiries: the TTLs of maps and state keys, {@code
   * Gossip.increment} and the session store. The clock follows real time until the first call, and
   * then moves only with this method. Timeouts and other timers keep real time.
   *
   * @param duration 0 to 36,500 days, in whole milliseconds
   * @return the new time. The clock stops at each due time until that run has ended, so a job that
   *     never ends keeps the future from completing
   * @since 0.9.0
   */
  public Future<Instant> advance(Duration duration) {
    if (duration.isNegative() || duration.compareTo(Duration.ofDays(MAX_ADVANCE_DAYS)) > 0) {
      throw new IllegalArgumentException(
          "duration must be between 0 and " + MAX_ADVANCE_DAYS + " days, was " + duration);
    }
    return peer.data().clock().advance(duration.toMillis());
  }

  /** Simulates a user event from another member. */
  public EventHeard event(String name, Buffer payload) {
    return peer.locked(() -> peer.event(name, Bytes.wrap(payload.getBytes()), false));
  }

  /** Simulates a user event with a JSON payload from another member. */
  public EventHeard event(String name, JsonObject payload) {
    return event(name, UserJson.buffer(payload));
  }

  /** Simulates an opaque message from a member to this peer. */
  public MessageHeard message(String from, Buffer payload) {
    return peer.locked(() -> peer.message(from, Bytes.wrap(payload.getBytes())));
  }

  /**
   * Sets a key in a member's shared state.
   *
   * @param value any JSON value
   */
  public void state(String member, String key, Object value) {
    peer.locked(
        () ->
            peer.state()
                .set(peer.members().get(member).name(), key, StateJson.bytes(value), 0, ""));
  }

  /** Deletes a key from a member's shared state. Returns false if the key does not exist. */
  public boolean deleteState(String member, String key) {
    return peer.locked(() -> peer.state().delete(member, key));
  }

  /**
   * Sets a member's response to the application's queries and requests with the given name.
   *
   * @param answer computes the response from the query
   */
  public void answer(String member, String query, Function<QueryHeard, Buffer> answer) {
    peer.locked(() -> peer.answers(peer.members().get(member).name(), query, answer));
  }

  /**
   * Sends a query from a member to the application. The result is empty if the application does not
   * respond.
   */
  public Future<Optional<Buffer>> ask(String from, String query, Buffer payload) {
    return peer.ask(from, query, Bytes.wrap(payload.getBytes()))
        .map(answer -> answer.map(bytes -> Buffer.buffer(bytes.toArray())));
  }

  /** Returns the direct and broadcast messages that the application has sent, in order. */
  public List<SentMessage> sentMessages() {
    return peer.locked(peer::sentMessages);
  }

  /**
   * A message sent by the application.
   *
   * @param to the recipient's name; empty for a broadcast
   * @param channel the target channel; empty for all members
   */
  public record SentMessage(Buffer payload, String to, String channel) {}

  /** Stops the fake peer. Subsequent requests fail with NOT_STARTED. */
  public Future<Void> close() {
    return peer.close();
  }
}
