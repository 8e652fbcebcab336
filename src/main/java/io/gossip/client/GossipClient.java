package io.gossip.client;

import io.gossip.bus.Addresses;
import io.gossip.bus.EventHeard;
import io.gossip.bus.FailureCode;
import io.gossip.bus.Film;
import io.gossip.bus.FilmRequest;
import io.gossip.bus.ForeignTraffic;
import io.gossip.bus.JoinResult;
import io.gossip.bus.KeysAnswer;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.NameConflict;
import io.gossip.bus.OthersAnswer;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.Recovery;
import io.gossip.bus.WatchesAnswer;
import io.gossip.bus.Why;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Speaks with the peer that runs in the same Vert.x instance. Failures are {@code ReplyException}s
 * with the codes of {@link io.gossip.bus.FailureCode}: NOT_STARTED while no peer is there. Safe to
 * use from any thread; holds nothing that must be closed.
 */
public interface GossipClient {
  /** A client of the peer with the default address. */
  static GossipClient create(Vertx vertx) {
    return create(vertx, Addresses.DEFAULT_PREFIX);
  }

  /**
   * A client of one of several peers.
   *
   * @param address the peer's option {@code address}
   */
  static GossipClient create(Vertx vertx, String address) {
    return new BusGossipClient(vertx, new Addresses(address));
  }

  /** All members that the peer shows, itself included. */
  Future<MemberList> members();

  /** This peer itself, as it shows itself to others. */
  default Future<Member> self() {
    return members()
        .map(
            list ->
                list.members().stream()
                    .filter(Member::self)
                    .findFirst()
                    .orElseThrow(
                        () ->
                            FailureCode.NOT_STARTED.failure(
                                "the peer is not in its own member list")));
  }

  /** All members that are there, kept up to date. */
  default LiveGroup group() {
    return new LiveGroup(this, member -> true);
  }

  /**
   * The members that are there and have a tag of this value, kept up to date: {@code group("role",
   * "web")}.
   */
  default LiveGroup group(String tag, String value) {
    Objects.requireNonNull(tag, "tag must not be null");
    Objects.requireNonNull(value, "value must not be null");
    return new LiveGroup(this, member -> value.equals(member.tags().get(tag)));
  }

  /**
   * Stands for a task that only one process is to do: {@code client.leader("cron").onChange(...)}.
   * In a clustered Vert.x with MicroRaft all nodes agree on that one ({@link Mandate.Agreed});
   * without it the member with the lowest name is taken for it ({@link Mandate.Likely}).
   *
   * @param task its name, 1 to 240 bytes
   */
  default Leadership leader(String task) {
    throw new UnsupportedOperationException(
        "this client does not support leader election; cannot lead " + task);
  }

  /** Hears each change of the peer's view from now on. See {@link #follow} to miss none. */
  Registration onMembers(Handler<MemberEvent> handler);

  /**
   * Reads the list once and applies the events after it, none lost and none twice; reads it again
   * after a gap or a restart of the peer, and every second while there is no peer.
   */
  Registration follow(MemberFollower follower);

  /**
   * Joins the group of these peers. Succeeds also when none answered: the result says which did.
   *
   * @param addresses {@code host:port} each; the port is 7946 if it is left out
   */
  Future<JoinResult> join(List<String> addresses);

  /** Tells the group that this peer goes, and goes on running. */
  Future<Void> leave();

  /**
   * Announces a maintenance of this peer: its absence raises no alarm until then.
   *
   * @param millis for how long, up to seven days; 0 ends it
   */
  Future<Void> away(long millis);

  /** Comes back after {@link #leave}. */
  Future<Void> rejoin();

  /** Replaces the peer's own tags; answers with those it has now. TOO_LARGE if they do not fit. */
  Future<Map<String, String>> tags(Map<String, String> tags);

  /** {@link #everywhere(long)} within five seconds. */
  default Future<List<String>> everywhere() {
    return everywhere(5_000);
  }

  /**
   * Waits until every present member has the state and the tags that this peer has written until
   * now: {@code client.tags(tags).compose(set -> client.everywhere())}. Serf agents hold no state:
   * they have to know the tags alone.
   *
   * @param millis to wait at most, up to 50,000
   * @return the names of the members that have not confirmed it in time; empty if all have it
   */
  Future<List<String>> everywhere(long millis);

  /** Sends a user event without a payload to all members, this one included. */
  default Future<EventHeard> event(String name) {
    return event(name, Bytes.EMPTY, false);
  }

  /**
   * Sends a user event to all members, this one included. TOO_LARGE beyond 1,024 bytes of name and
   * payload.
   */
  default Future<EventHeard> event(String name, Buffer payload) {
    return event(name, bytes(payload), false);
  }

  /** Sends a user event whose payload is JSON; {@link EventHeard#json} gives it back. */
  default Future<EventHeard> event(String name, JsonObject payload) {
    return event(name, bytes(payload), false);
  }

  /**
   * Sends a user event to all members, this one included; answers with what they hear. TOO_LARGE if
   * name and payload do not fit.
   *
   * @param coalesce whether of several events of one name only the last matters
   */
  Future<EventHeard> event(String name, Bytes payload, boolean coalesce);

  /** Hears each user event from now on. */
  Registration onEvents(Handler<EventHeard> handler);

  /** Asks the group, and answers when the question's time is over. TOO_LARGE if it does not fit. */
  Future<QueryAnswers> query(QueryRequest request);

  /**
   * Asks the group, and hands each response on as it comes.
   *
   * @param request its reply address is replaced
   */
  Future<QueryAnswers> query(QueryRequest request, Handler<QueryAnswers.Response> each);

  /**
   * Answers the queries of a name. A failed future, or one that succeeds with {@code null}, is no
   * answer. Of several handlers of one name each query reaches one.
   */
  Registration onQuery(String name, Function<QueryHeard, Future<Bytes>> handler);

  /**
   * Answers the queries of a name with JSON, as {@link #onQuery}.
   *
   * @param handler gets the query, whose {@link QueryHeard#json} is its payload if it has one
   */
  default Registration onQueryJson(String name, Function<QueryHeard, Future<JsonObject>> handler) {
    return onQuery(
        name, query -> handler.apply(query).map(json -> json == null ? null : bytes(json)));
  }

  /** Gives all members a key that they can then decrypt with; base64 of 16, 24 or 32 bytes. */
  Future<KeysAnswer> installKey(String key);

  /** Makes an installed key the one that all members encrypt with. */
  Future<KeysAnswer> useKey(String key);

  /** Takes a key that is not in use from all members. */
  Future<KeysAnswer> removeKey(String key);

  /** The keys that the members hold. */
  Future<KeysAnswer> listKeys();

  /**
   * Says that a failed member has left for good; a live one will object. NOT_FOUND if there is none
   * of that name.
   *
   * @param prune whether it shall be forgotten as well
   */
  Future<Void> forceLeave(String name, boolean prune);

  /**
   * Recovers the cluster's maps, locks and counters after their Raft quorum was lost, from the most
   * advanced reachable copy. Works on any member. The latest writes may be lost.
   *
   * <p>Call this only if the unreachable voters are permanently down. If they are running behind a
   * network partition, both sides accept writes and grant the same locks.
   *
   * @return fails with CONFLICT while a quorum exists or Raft is not in use, and with NO_ANSWER if
   *     the recovery does not complete in time
   */
  default Future<Recovery> recover() {
    return Future.failedFuture(
        new UnsupportedOperationException("This client does not support recovery"));
  }

  /** Registers a handler for every manual or automatic recovery from a lost Raft quorum. */
  default Registration onRecovery(Handler<Recovery> handler) {
    throw new UnsupportedOperationException("This client does not support recovery");
  }

  /**
   * The round trip to be expected between two members, in milliseconds. NOT_FOUND if one has not
   * told its coordinate.
   */
  Future<Double> rttMillis(String a, String b);

  /** The same between a member and this peer. */
  Future<Double> rttMillis(String a);

  /** Sends an opaque message to all others, as {@link #message(Bytes)}. */
  default Future<Void> message(Buffer payload) {
    return message(bytes(payload));
  }

  /** Sends an opaque message to one member, as {@link #message(Bytes, String)}. */
  default Future<Void> message(Buffer payload, String to) {
    return message(bytes(payload), to);
  }

  /**
   * Sends an opaque message to all others. Unreliable, like all gossip. TOO_LARGE if it fits no
   * packet.
   */
  Future<Void> message(Bytes payload);

  /**
   * Sends an opaque message of up to 1 MiB to one member; that it was sent is all that is known of
   * it. NOT_FOUND if there is none of that name.
   */
  Future<Void> message(Bytes payload, String to);

  /**
   * Sends an opaque message to the others of whom the members of a channel alone are given it:
   * those whose state key {@code channels} names it, and they are told that it is for the channel.
   * TOO_LARGE if it fits no packet.
   */
  Future<Void> messageToChannel(Bytes payload, String channel);

  /** Hears each opaque message that comes in. */
  Registration onMessages(Handler<MessageHeard> handler);

  /** The state that the group shares. */
  StateClient state();

  /** Hears of names that two nodes use; when it was ours, the peer has stopped. */
  Registration onConflict(Handler<NameConflict> handler);

  /** Hears that a good part of the group was lost at once, or is back. */
  Registration onPartition(Handler<PartitionNews> handler);

  /** Hears of other groups' traffic that reached this peer. */
  Registration onForeign(Handler<ForeignTraffic> handler);

  /**
   * Why a member is what it is, from the store's history; without a store, or if it holds no event
   * of it, only its present. NOT_FOUND if nobody of that name is known.
   */
  Future<Why> why(String member);

  /**
   * What up to five other members know of one, by their own words: who has accused or watches it is
   * asked first. Takes up to 1.5 s if somebody is silent. NOT_FOUND if it is no member.
   */
  Future<OthersAnswer> whyOthers(String member);

  /**
   * Why a member was what it was.
   *
   * @param at epoch milliseconds
   */
  Future<Why> why(String member, long at);

  /**
   * What is remembered of a span of time, at most the newest {@link Film#MAX_EVENTS} events.
   * NOT_STARTED without a store: ask {@code GET film} for what a web verticle has seen.
   */
  Future<Film> film(FilmRequest span);

  /**
   * Whether the peer is in touch with its group and all hold the same view, as {@code
   * schema/agreement.json} describes it. Costs next to nothing.
   */
  Future<JsonObject> agreement();

  /** Counters, gauges and histograms, as {@code schema/stats.json} describes them. */
  Future<JsonObject> stats();

  /**
   * Which members are set otherwise than this peer, and which versions run, as {@code
   * schema/drift.json} describes it.
   */
  Future<JsonObject> drift();

  /**
   * Who watches a member by an idle stream, and whom it watches. NOT_FOUND if there is none of that
   * name.
   */
  Future<WatchesAnswer> watches(String member);

  private static Bytes bytes(Buffer payload) {
    return Bytes.wrap(Objects.requireNonNull(payload, "payload must not be null").getBytes());
  }

  private static Bytes bytes(JsonObject payload) {
    return bytes(Objects.requireNonNull(payload, "payload must not be null").toBuffer());
  }
}
