package io.gossip.core.serf;

import io.gossip.core.message.Signature;
import io.gossip.core.message.serf.Query;
import io.gossip.core.protocol.Lane;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.internal.LimitExceeded;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Asks everybody, ourselves included (serf §8). */
final class Asker {
  private static final int TIMEOUT_MULT = 16;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** While no group has answered, a query waits for one, but not for longer than this. */
  private static final long MAX_HOLD_MILLIS = 5_000;

  private final Map<Long, Early> early = new LinkedHashMap<>();
  private final Ground ground;
  private final LamportClock clock;
  private final Inquiries inquiries;
  private final Queries queries;

  private record Early(Question question, long timeout, Inquiries.Listener listener) {}

  Asker(Ground ground, LamportClock clock, Inquiries inquiries, Queries queries) {
    this.ground = ground;
    this.clock = clock;
    this.inquiries = inquiries;
    this.queries = queries;
  }

  /**
   * Sends a query. A timeout of 0 selects Serf's default, which grows with the cluster.
   *
   * @return the token under which answers come
   * @throws LimitExceeded if the query is too long to be sent
   */
  long ask(long now, Question question, Inquiries.Listener listener, SerfEffects out) {
    long timeout = question.timeoutMillis() > 0 ? question.timeoutMillis() : defaultMillis();
    Query query = query(question, timeout);
    Bytes encoded = ground.codec().encode(query);
    int limit = ground.config().queryBytes();
    if (encoded.length() > limit) {
      throw new LimitExceeded("query", encoded.length(), limit);
    }
    long token = inquiries.next();
    if (ground.door().seeking()) {
      early.put(token, new Early(question, timeout, listener));
      out.wakeAfter(Math.min(timeout, MAX_HOLD_MILLIS), new SerfWakeup.AskAnyway(token));
    } else {
      send(now, token, query, encoded, timeout, listener, out);
    }
    return token;
  }

  /**
   * Asks some members directly; nobody hands the question on.
   *
   * @param question with a time limit of its own, and without filters
   * @return the token under which answers come
   * @throws LimitExceeded if the query is too long to be sent
   */
  long askThese(
      long now,
      Question question,
      List<MemberAddress> members,
      Inquiries.Listener listener,
      SerfEffects out) {
    Query query = query(question, question.timeoutMillis(), Query.NO_BROADCAST);
    Bytes encoded = ground.codec().encode(query);
    int limit = ground.config().queryBytes();
    if (encoded.length() > limit) {
      throw new LimitExceeded("query", encoded.length(), limit);
    }
    long token = inquiries.next();
    inquiries.begin(token, query.time(), query.id(), now + question.timeoutMillis(), listener);
    members.forEach(member -> ground.sendRaw(member, encoded, out));
    out.wakeAfter(question.timeoutMillis(), new SerfWakeup.QueryOver(token));
    return token;
  }

  /** A group has answered: what waited for it is asked now, at a time of its clock. */
  void joined(long now, SerfEffects out) {
    for (Long token : List.copyOf(early.keySet())) {
      askAnyway(now, token, out);
    }
  }

  /** Asks whoever is there, if the query still waits. */
  void askAnyway(long now, long token, SerfEffects out) {
    Early waited = early.remove(token);
    if (waited != null) {
      Query query = query(waited.question(), waited.timeout());
      Bytes encoded = ground.codec().encode(query);
      send(now, token, query, encoded, waited.timeout(), waited.listener(), out);
    }
  }

  private void send(
      long now,
      long token,
      Query query,
      Bytes encoded,
      long timeout,
      Inquiries.Listener listener,
      SerfEffects out) {
    inquiries.begin(token, query.time(), query.id(), now + timeout, listener);
    ground.door().broadcast(Lane.QUERY, encoded);
    out.wakeAfter(timeout, new SerfWakeup.QueryOver(token));
    queries.received(now, query, out);
  }

  private Query query(Question question, long timeoutMillis) {
    return query(question, timeoutMillis, question.acknowledge() ? Query.ACK : 0);
  }

  private Query query(Question question, long timeoutMillis, long flags) {
    Query query =
        new Query(
            clock.time(),
            ground.random().nextInt(Integer.MAX_VALUE),
            ground.door().selfAddress(),
            ground.self(),
            question.filters(),
            flags,
            question.relayFactor(),
            timeoutMillis * NANOS_PER_MILLI,
            question.name(),
            question.payload(),
            Signature.NONE);
    return InternalQueries.aboutKeys(question.name())
        ? query.signed(ground.door().sign(query.words()))
        : query;
  }

  private long defaultMillis() {
    double decades = Math.ceil(Math.log10(ground.door().present() + 1));
    return ground.config().gossipMillis() * TIMEOUT_MULT * (long) decades;
  }
}
