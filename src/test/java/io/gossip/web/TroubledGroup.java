package io.gossip.web;

import io.gossip.member.Dialect;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Accusation;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * A fake cluster of any size in several zones, as its first member sees it. It passes through these
 * states: healthy, one failed member, silent zones, and a partition.
 */
final class TroubledGroup {
  private static final List<String> ROLES = List.of("web", "api", "db", "cache", "worker");
  private static final String DIGEST = "9f86d081884c7d65";
  private static final int SMALL = 20; // clusters of at least this size have eight zones

  private final FakePeer peer;
  private final int size;
  private long seq;

  TroubledGroup(Vertx vertx, int size) {
    this.size = size;
    peer = new FakePeer(vertx, prefix(size), "r1");
    IntStream.range(0, size).forEach(i -> peer.with(member(i, MemberState.ALIVE, 7200 + 60 * i)));
    peer.distances((a, b) -> zone(a) == zone(b) ? 0.4 : 1.5 + Math.abs(zone(a) - zone(b)));
    peer.stats(
        FakePeer.stats()
            .put(
                "agreement",
                new JsonObject()
                    .put("agreed", true)
                    .put("differing", new JsonArray())
                    .put("view", DIGEST)
                    .put("layer", "0000000000000001")));
    peer.answers("keys", PermitIT.coverage(3, null, null));
    JsonArray entries = new JsonArray();
    long since = System.currentTimeMillis() - 3_600_000;
    JsonObject view = new JsonObject().put("view", DIGEST).put("alive", size);
    for (int i = 1; i < size; i++) {
      entries.add(entry(i, "gossip.view", view.copy().put("not", new JsonArray()), since));
      entries.add(entry(i, "load", i % 10 / 10.0, since));
    }
    peer.answers(
        "state-list", new JsonObject().put("peers", new JsonObject()).put("entries", entries));
  }

  String prefix() {
    return prefix(size);
  }

  List<String> states() {
    return size == 1
        ? List.of("healthy")
        : size < SMALL
            ? List.of("healthy", "failed", "partition")
            : List.of("healthy", "failed", "zones", "partition");
  }

  /** The member that fails first, or the only member. */
  String concerned() {
    return name(size == 1 ? 0 : 1);
  }

  /** Enters a state, and returns the sequence number of the last event. */
  long comesTo(String state) {
    switch (state) {
      case "failed" -> fail(List.of(1), 200);
      case "zones" -> {
        changes(1, MemberEventType.ALIVE, MemberState.ALIVE, 150, Evidence.NONE);
        fail(inZones(2), 100);
      }
      case "partition" -> {
        List<Integer> lost = inZones(size < SMALL ? 1 : 3);
        fail(
            lost.stream().filter(i -> peer.known(name(i)).state() == MemberState.ALIVE).toList(),
            40);
        long now = System.currentTimeMillis();
        peer.parts(
            new JsonObject()
                .put("at", now - 30_000)
                .put("type", "suspected")
                .put("since", now - 40_000)
                .put("hereCount", size - lost.size())
                .put("thereCount", lost.size())
                .put("here", new JsonArray())
                .put("there", new JsonArray(lost.stream().map(TroubledGroup::name).toList())));
      }
      default -> {}
    }
    return seq;
  }

  private List<Integer> inZones(int zones) {
    return IntStream.range(1, size)
        .filter(i -> i % zones(size) >= 1 && i % zones(size) <= zones)
        .boxed()
        .toList();
  }

  /**
   * Fails the members within a few seconds. Every fourth failure has this peer's own probes as
   * evidence.
   */
  private void fail(List<Integer> which, long secondsAgo) {
    for (int i : which) {
      changes(i, MemberEventType.SUSPECT, MemberState.SUSPECT, secondsAgo + 5, Evidence.NONE);
    }
    for (int n = 0; n < which.size(); n++) {
      long at = System.currentTimeMillis() - 1000 * secondsAgo;
      List<Attempt> own =
          List.of(
              new Attempt(at - 5000, Way.PING, "", Outcome.SILENT, 500),
              new Attempt(at - 4500, Way.INDIRECT, name(0), Outcome.NACK, 480),
              new Attempt(at - 4500, Way.TCP, "", Outcome.SILENT, 500));
      Accusation accusation = new Accusation(name(0), List.of(), at - 4000, 4000);
      Evidence evidence =
          new Evidence(
              name(0),
              Optional.empty(),
              Optional.of(accusation),
              n % 4 == 0 ? own : List.of(),
              OptionalDouble.of(0.4),
              0);
      changes(which.get(n), MemberEventType.FAILED, MemberState.DEAD, secondsAgo - n % 4, evidence);
    }
  }

  private void changes(
      int i, MemberEventType type, MemberState state, long secondsAgo, Evidence evidence) {
    seq++;
    peer.happened(type, member(i, state, secondsAgo), "", secondsAgo, evidence);
  }

  private Member member(int i, MemberState state, long secondsAgo) {
    return new Member(
        name(i),
        MemberAddress.parse("10.0." + i / 250 + "." + (i % 250 + 1) + ":7946"),
        state,
        i % 5 + 1,
        Map.of(
            "role",
            ROLES.get(i % ROLES.size()),
            "zone",
            "eu-" + "abcdefgh".charAt(i % zones(size))),
        System.currentTimeMillis() - 1000 * secondsAgo,
        i == 0,
        Dialect.SERF,
        new MemberDetails(
            OptionalLong.empty(),
            i == 0 ? OptionalDouble.empty() : OptionalDouble.of(0.3 + i % 7),
            OptionalDouble.empty(),
            Optional.of("1.0.0")));
  }

  private static JsonObject entry(int i, String key, Object value, long since) {
    return new JsonObject()
        .put("peer", name(i))
        .put("key", key)
        .put("value", value)
        .put("version", new JsonObject().put("generation", 1).put("counter", 2))
        .put("since", since);
  }

  private int zone(String name) {
    return Integer.parseInt(name.substring(name.indexOf('-') + 1)) % zones(size);
  }

  private static int zones(int size) {
    return size < SMALL ? 2 : 8;
  }

  private static String prefix(int size) {
    return "sheets-" + size;
  }

  private static String name(int i) {
    return "node-" + i;
  }
}
