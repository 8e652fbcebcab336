package io.gossip.testing;

import io.gossip.bus.Addresses;
import io.gossip.bus.EventHeard;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.StateJson;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Stands in for a {@code GossipVerticle} in the tests of an application: it serves the same
 * addresses of the event bus, so that {@link io.gossip.client.GossipClient} and whatever is built
 * on it work as usual, and its cluster does what the test says. Members join, fail and leave at a
 * call; there are no sockets and nothing has to be waited for.
 *
 * <pre>{@code
 * FakeGossip gossip = FakeGossip.create(vertx);
 * gossip.join("db-1", Map.of("role", "db"));
 * vertx.deployVerticle(new ShopVerticle());   // asks GossipClient.create(vertx) as always
 * gossip.fail("db-1");
 * }</pre>
 *
 * Safe to use from any thread. The application hears of a change by the event bus, hence on its own
 * event loop, in the order of the calls.
 */
public final class FakeGossip {
  /** Name of the member that stands for the application's own peer. */
  public static final String SELF = "self";

  private final FakePeer peer;

  private FakeGossip(FakePeer peer) {
    this.peer = peer;
  }

  /** A cluster of one, this peer itself, at the default address. */
  public static FakeGossip create(Vertx vertx) {
    return create(vertx, Addresses.DEFAULT_PREFIX);
  }

  /**
   * A cluster of one.
   *
   * @param address as the peer's option {@code address}
   */
  public static FakeGossip create(Vertx vertx, String address) {
    return new FakeGossip(new FakePeer(vertx, new Addresses(address), SELF));
  }

  /** A member without tags joins. */
  public Member join(String name) {
    return join(name, Map.of());
  }

  /**
   * A member joins, or one that had left or failed is back. Of one that had failed the application
   * hears {@code member-alive}, as from a real peer.
   */
  public Member join(String name, Map<String, String> tags) {
    return peer.locked(() -> peer.members().join(name, tags, ""));
  }

  /** A member changes its tags. */
  public Member tags(String name, Map<String, String> tags) {
    return peer.locked(() -> peer.members().tags(name, tags));
  }

  /** A member does not answer any more; it is still counted as present. */
  public Member suspect(String name) {
    return peer.locked(
        () ->
            peer.members()
                .state(name, MemberEventType.SUSPECT, MemberState.SUSPECT, "suspected by " + SELF));
  }

  /** A member that was suspected has answered. */
  public Member refute(String name) {
    return peer.locked(
        () ->
            peer.members()
                .state(name, MemberEventType.ALIVE, MemberState.ALIVE, "refuted its suspicion"));
  }

  /** A member has crashed. */
  public Member fail(String name) {
    return peer.locked(
        () ->
            peer.members()
                .state(
                    name,
                    MemberEventType.FAILED,
                    MemberState.DEAD,
                    "declared dead by " + SELF + ": no answer"));
  }

  /** A member leaves gracefully. */
  public Member leave(String name) {
    return peer.locked(
        () -> {
          peer.members()
              .state(name, MemberEventType.UPDATE, MemberState.LEAVING, "has said that it leaves");
          return peer.members().state(name, MemberEventType.LEAVE, MemberState.LEFT, "left");
        });
  }

  /** A member that has left or failed is forgotten, with the keys that it had shared. */
  public void forget(String name) {
    peer.locked(
        () -> {
          peer.members().forget(name);
          peer.state().forget(name);
          return name;
        });
  }

  /**
   * This peer starts anew, as one without a store: all others must {@link #join} again, the keys
   * that the application has shared are gone, and events are counted anew.
   */
  public void restart() {
    peer.locked(
        () -> {
          peer.members().restart();
          peer.state().restart(SELF);
          return SELF;
        });
  }

  /**
   * Reports a lost Raft quorum in the statistics until the application or the test recovers. Vert.x
   * shared data is not affected.
   *
   * @param missing the unreachable voters, at least one
   */
  public QuorumLoss loseQuorum(String... missing) {
    return peer.locked(() -> peer.loseQuorum(List.of(missing)));
  }

  /** Simulates an automatic recovery from a lost Raft quorum. */
  public Recovery recover() {
    return peer.locked(peer::recover);
  }

  /** A member sends a user event. */
  public EventHeard event(String name, Buffer payload) {
    return peer.locked(() -> peer.event(name, Bytes.wrap(payload.getBytes()), false));
  }

  /** A member sends a user event whose payload is JSON. */
  public EventHeard event(String name, JsonObject payload) {
    return event(name, payload.toBuffer());
  }

  /** A member sends an opaque message to this peer. */
  public MessageHeard message(String from, Buffer payload) {
    return peer.locked(() -> peer.message(from, Bytes.wrap(payload.getBytes())));
  }

  /**
   * A member writes a key of shared state.
   *
   * @param value any JSON
   */
  public void state(String member, String key, Object value) {
    peer.locked(
        () ->
            peer.state()
                .set(peer.members().get(member).name(), key, StateJson.bytes(value), 0, ""));
  }

  /** A member deletes a key of shared state; false if it has none of that name. */
  public boolean deleteState(String member, String key) {
    return peer.locked(() -> peer.state().delete(member, key));
  }

  /**
   * A member will answer the application's queries of this name.
   *
   * @param answer gets the query
   */
  public void answer(String member, String query, Function<QueryHeard, Buffer> answer) {
    peer.locked(() -> peer.answers(peer.members().get(member).name(), query, answer));
  }

  /** A member asks the application, which may not answer. */
  public Future<Optional<Buffer>> ask(String from, String query, Buffer payload) {
    return peer.ask(from, query, Bytes.wrap(payload.getBytes()))
        .map(answer -> answer.map(bytes -> Buffer.buffer(bytes.toArray())));
  }

  /** Messages that the application has sent, in order: to one member, or to all. */
  public List<SentMessage> sentMessages() {
    return peer.locked(peer::sentMessages);
  }

  /**
   * What the application has sent.
   *
   * @param to name of a member; empty for all
   * @param channel whose members alone get it; empty for all
   */
  public record SentMessage(Buffer payload, String to, String channel) {}

  /** The peer is gone: whoever asks it is told that it has not started. */
  public Future<Void> close() {
    return peer.close();
  }
}
