package io.gossip.node.runtime;

import static io.gossip.bus.SampleMembers.event;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.EventHeard;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.internal.ForeignTraffic;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.core.serf.InternalQueries;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.monitoring.Monitoring;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A peer's events reach its listeners, and are counted under their documented names. */
class NodeEffectsTest {
  private static final MemberAddress THERE = MemberAddress.parse("192.0.2.7:7946");
  private static final MemberAddress RIVAL = MemberAddress.parse("192.0.2.8:7946");

  private final Vertx vertx = Vertx.vertx();
  private final List<String> told = new ArrayList<>();
  private final NodeParts parts = LonePeer.parts(vertx, new MonotonicClock(), new Hearing());
  private final Map<String, Long> before = counted();
  private final NodeEffects effects =
      new NodeEffects(
          parts,
          rival -> told.add("lost to " + rival),
          query -> told.add("why " + query.token()),
          new Monitoring());

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private Map<String, Long> counted() {
    Map<String, Long> counts = new TreeMap<>();
    parts
        .counters()
        .toJson()
        .forEach(each -> counts.put(each.getKey(), ((Number) each.getValue()).longValue()));
    return counts;
  }

  /** Compares the counters that have changed since the start. */
  private void assertCounted(Map<String, Long> expected) {
    Map<String, Long> since = counted();
    since.replaceAll((name, count) -> count - before.getOrDefault(name, 0L));
    since.values().removeIf(count -> count == 0);
    assertEquals(new TreeMap<>(expected), since);
  }

  @Test
  void passesOnMessagesOfOtherMembers() {
    Bytes text = Bytes.ofText("hello");
    effects.deliver(THERE, "b", "ops", text);
    effects.event(new UserEvent(5, "deploy", text, true));
    effects.asked(new IncomingQuery(7, "load", text, "b", 9));
    effects.asked(new IncomingQuery(8, InternalQueries.WHY, text, "b", 9));
    effects.stateChanged(entry(false));
    effects.stateChanged(entry(true));
    assertEquals(
        List.of(
            "message hello of b in ops from " + THERE,
            "event deploy hello 5 true",
            "query load 7",
            "why 8",
            "key k",
            "key k gone"),
        told);
    assertCounted(
        Map.of(
            "messages.delivered", 1L,
            "user-events.heard", 1L,
            "queries.heard", 1L,
            "state.set", 1L,
            "state.gone", 1L));
  }

  @Test
  void listenersLearnOfAChangeBeforeTheViewIsPublished() {
    effects.follow(() -> told.add("followed"));
    effects.publish(event("r", 1, MemberEventType.SUSPECT, plain("b", MemberState.SUSPECT, 1)));
    effects.publish(event("r", 2, MemberEventType.ALIVE, plain("b", MemberState.ALIVE, 2)));
    assertEquals(List.of("member-suspect b", "followed", "member-alive b", "followed"), told);
    assertCounted(
        Map.of("events.member-suspect", 1L, "events.member-alive", 1L, "suspicions.false", 1L));
  }

  @Test
  void problemsAreReportedAndCounted() {
    effects.conflicted("b", THERE, RIVAL);
    effects.nameLost(RIVAL);
    effects.incompatible(Refusal.DIALECT, THERE, "it speaks otherwise");
    effects.refused(Refusal.TABLE_FULL, THERE);
    effects.unanswered(false);
    effects.unanswered(true);
    effects.canaryEnded(5, 4);
    assertEquals(
        List.of(
            "conflict b " + THERE + " " + RIVAL,
            "lost to " + RIVAL,
            "foreign dialect 192.0.2.7 it speaks otherwise"),
        told);
    assertCounted(
        Map.of(
            "conflicts", 1L,
            "names-lost", 1L,
            "foreign.dialect", 1L,
            "refused.table-full", 1L,
            "probes.late", 1L,
            "probes.failed", 1L,
            "canaries.started", 1L,
            "canaries.expected", 5L,
            "canaries.answered", 4L));
  }

  @Test
  void eachDurationHasItsOwnHistogram() {
    effects.probed(3);
    effects.rumourSpread(5);
    effects.rumourSpread(6);
    parts.timings().late(7);
    JsonObject histograms = parts.timings().toJson();
    assertEquals(3, histograms.getJsonObject("probe.rtt").getDouble("sum"));
    assertEquals(11, histograms.getJsonObject("rumour.spread").getDouble("sum"));
    assertEquals(7, histograms.getJsonObject("loop.lag").getDouble("sum"));
  }

  /** The members that a partition cuts off are detected one after the other. */
  @Test
  void aPartitionIsCountedOnceHoweverOftenItsSidesAreCorrected() {
    effects.partition(partition(false, 5, "c"));
    effects.partition(partition(false, 5, "c", "d"));
    effects.partition(partition(true, 5, "c", "d"));
    effects.partition(partition(false, 9, "c"));
    assertEquals(
        List.of(
            "partition false 5 [c]",
            "partition false 5 [c, d]",
            "partition true 5 [c, d]",
            "partition false 9 [c]"),
        told);
    assertCounted(Map.of("partitions.suspected", 2L, "partitions.healed", 1L));
  }

  private static PartitionNews partition(boolean healed, long since, String... there) {
    return new PartitionNews(10, healed, since, List.of("a", "b"), List.of(there));
  }

  private static StateEntry entry(boolean gone) {
    return new StateEntry(
        "b",
        "k",
        Bytes.ofText(gone ? "" : "1"),
        new StateVersion(5, 1),
        1,
        OptionalLong.empty(),
        "",
        false);
  }

  /** Records every call to a listener. */
  private final class Hearing implements NodeListener {
    @Override
    public void changed(MemberEvent event) {
      told.add(event.type().text() + " " + event.member().name());
    }

    @Override
    public void conflicted(String name, MemberAddress known, MemberAddress claimed) {
      told.add("conflict " + name + " " + known + " " + claimed);
    }

    @Override
    public void foreign(ForeignTraffic traffic) {
      told.add("foreign " + traffic.kind() + " " + traffic.source() + " " + traffic.reason());
    }

    @Override
    public void partition(PartitionNews news) {
      told.add("partition " + news.healed() + " " + news.since() + " " + news.there());
    }

    @Override
    public void event(EventHeard event) {
      String payload = event.payload().text();
      told.add(
          "event " + event.name() + " " + payload + " " + event.lamport() + " " + event.coalesce());
    }

    @Override
    public void stateChanged(StateEntry entry) {
      told.add("key " + entry.key() + (entry.gone() ? " gone" : ""));
    }

    @Override
    public void asked(IncomingQuery query) {
      told.add("query " + query.name() + " " + query.token());
    }

    @Override
    public void delivered(MessageHeard message) {
      told.add(
          "message "
              + message.payload().text()
              + " of "
              + message.from()
              + " in "
              + message.channel()
              + " from "
              + message.via());
    }
  }
}
