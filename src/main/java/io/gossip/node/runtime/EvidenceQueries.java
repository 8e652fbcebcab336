package io.gossip.node.runtime;

import io.gossip.bus.OthersAnswer;
import io.gossip.bus.Testimony;
import io.gossip.core.peer.Peer;
import io.gossip.core.peer.PeerEffects;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Asks other members for their evidence about a member, and answers such queries. Used on the
 * node's context only.
 */
final class EvidenceQueries {
  private static final int MOST = 5;
  private static final long PATIENCE_MILLIS = 1_500;

  /** Fits Serf's default response limit, even with the longest member name. */
  private static final int TESTIMONY_BYTES = 600;

  private final Peer peer;
  private final PeerEffects effects;
  private final NodeParts parts;

  EvidenceQueries(Peer peer, PeerEffects effects, NodeParts parts) {
    this.peer = peer;
    this.effects = effects;
    this.parts = parts;
  }

  /** This peer's evidence about the member in the query; empty if it is unknown. */
  Optional<Bytes> tell(IncomingQuery query) {
    String asked = query.payload().text();
    return peer.members(now()).stream()
        .filter(member -> member.name().equals(asked))
        .findFirst()
        .map(parts.hostTimes()::of)
        .map(member -> parts.testimonies().of(member).fitting(TESTIMONY_BYTES));
  }

  /** Completes when all selected members have responded, or after the timeout. */
  Future<OthersAnswer> ask(String member) {
    Map<String, MemberAddress> asked = choose(member);
    Map<String, Testimony> answers = new LinkedHashMap<>();
    Promise<OthersAnswer> all = Promise.promise();
    if (asked.isEmpty()) {
      return Future.succeededFuture(answer(member, asked, answers));
    }
    List<MemberAddress> addresses = List.copyOf(asked.values());
    parts
        .asked()
        .start(
            () -> peer.serf().askWhy(now(), member, addresses, PATIENCE_MILLIS, effects),
            response -> {
              if (asked.containsKey(response.from())) {
                read(response.payload()).ifPresent(told -> answers.put(response.from(), told));
              }
              if (answers.size() == asked.size()) {
                all.tryComplete(answer(member, asked, answers));
              }
            },
            heard -> {})
        .onComplete(over -> all.tryComplete(answer(member, asked, answers)));
    return all.future();
  }

  private static OthersAnswer answer(
      String member, Map<String, MemberAddress> asked, Map<String, Testimony> answers) {
    List<String> silent =
        asked.keySet().stream().filter(name -> !answers.containsKey(name)).toList();
    return new OthersAnswer(member, answers, silent);
  }

  /** Ignores a malformed response. */
  private static Optional<Testimony> read(Bytes payload) {
    try {
      return Optional.of(Testimony.ofJson(JsonFormat.object(payload.text())));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Prefers the member's accusers and monitors, which know the most, to other vertx-gossip peers.
   */
  private Map<String, MemberAddress> choose(String member) {
    Map<String, MemberAddress> able = new LinkedHashMap<>();
    for (Member each : peer.members(now())) {
      boolean other = !each.self() && !each.name().equals(member);
      if (other && each.state() == MemberState.ALIVE && peer.ours(each.name())) {
        able.put(each.name(), each.address());
      }
    }
    Set<String> wanted = new LinkedHashSet<>(parts.testimonies().namedIn(member));
    peer.watches().of(member).ifPresent(ties -> wanted.addAll(ties.watchedBy()));
    wanted.addAll(able.keySet());
    Map<String, MemberAddress> chosen = new LinkedHashMap<>();
    wanted.stream()
        .filter(able::containsKey)
        .limit(MOST)
        .forEach(name -> chosen.put(name, able.get(name)));
    return chosen;
  }

  private long now() {
    return parts.clock().now();
  }
}
