package io.gossip.core.serf;

import io.gossip.core.message.Signature;
import io.gossip.core.message.Versions;
import io.gossip.core.message.serf.Query;
import io.gossip.core.message.serf.QueryResponse;
import io.gossip.core.message.serf.Relay;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Sends what we answer to queries, straight to the asker and through others if it wishes so. */
final class Answers {
  /** Queries that wait for the application at a time. */
  private static final int MAX_OPEN = 1_024;

  /** No query keeps its place for longer, whatever its asker wishes. */
  private static final long MAX_OPEN_MILLIS = 10 * 60_000;

  private final Ground ground;
  private final Inquiries inquiries;
  private final Map<Long, Open> open = new HashMap<>();
  private long lastToken;

  private record Open(Query query, long deadline) {}

  Answers(Ground ground, Inquiries inquiries) {
    this.ground = ground;
    this.inquiries = inquiries;
  }

  /** The clock was set forward by so much: the application has as long as before. */
  void clockSet(long by) {
    open.replaceAll((token, waiting) -> new Open(waiting.query(), waiting.deadline() + by));
  }

  /** Hands a query to the application, which may answer it until its deadline. */
  void offer(long now, Query query, SerfEffects out) {
    if (open.size() >= MAX_OPEN) {
      open.values().removeIf(waiting -> waiting.deadline() < now);
    }
    if (open.size() < MAX_OPEN) {
      long wanted = Math.max(0, query.timeoutNanos() / 1_000_000);
      long deadline = now + Math.min(wanted, MAX_OPEN_MILLIS);
      open.put(++lastToken, new Open(query, deadline));
      out.asked(
          new IncomingQuery(
              lastToken, query.name(), query.payload(), query.sourceNode(), deadline));
    }
  }

  /**
   * The application's answer, once; ignored when the query is over.
   *
   * @throws LimitExceeded if it is too long to be sent
   */
  void answer(long now, long token, Bytes payload, SerfEffects out) {
    Open waiting = open.get(token);
    if (waiting != null) {
      if (now <= waiting.deadline()) {
        send(now, waiting.query(), 0, payload, out);
      }
      open.remove(token);
    }
  }

  /** The application has no answer. */
  void decline(long token) {
    open.remove(token);
  }

  void send(long now, Query query, long flags, Bytes payload, SerfEffects out) {
    send(now, query, flags, payload, Signature.NONE, out);
  }

  /** Answers with our signature, if we sign. */
  void sendSigned(long now, Query query, Bytes payload, SerfEffects out) {
    List<Bytes> words = QueryResponse.words(query.time(), query.id(), payload);
    send(now, query, 0, payload, ground.door().sign(words), out);
  }

  private void send(
      long now, Query query, long flags, Bytes payload, Signature signature, SerfEffects out) {
    QueryResponse response =
        new QueryResponse(query.time(), query.id(), ground.self(), flags, payload, signature);
    Bytes encoded = ground.codec().encode(response);
    int limit = ground.config().queryBytes();
    if (encoded.length() > limit) {
      throw new LimitExceeded("query response", encoded.length(), limit);
    }
    if (ground.ours(query.source())) {
      inquiries.responded(now, response, out);
      return;
    }
    ground.sendRaw(query.source(), encoded, out);
    relay(now, query, encoded, out);
  }

  private void relay(long now, Query query, Bytes response, SerfEffects out) {
    int factor = query.relayFactor();
    if (factor == 0 || ground.door().present() < factor + 1) {
      return;
    }
    Bytes wrapped = ground.codec().encode(new Relay(query.source(), query.sourceNode(), response));
    if (wrapped.length() > ground.config().queryBytes()) {
      return;
    }
    Predicate<MemberRecord> relays =
        member ->
            Versions.takesChecksum(member.versions())
                && !member.address().samePlace(query.source());
    for (MemberRecord member : ground.door().pick(now, factor, relays)) {
      ground.sendRaw(member.address(), wrapped, out);
    }
  }

  /** Hands on what another member answered; only to members, so that nobody can be flooded. */
  void relayed(Relay relay, SerfEffects out) {
    if (ground.door().memberAt(relay.destination())) {
      ground.sendRaw(relay.destination(), relay.inner(), out);
    }
  }
}
