package io.gossip.node.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.Recovery;
import io.gossip.bus.SampleMembers;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.DataReport;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.monitoring.Monitoring;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuorumReportsTest {
  private static final long STARTED_AT = 1_000;

  private final List<Recovery> events = new ArrayList<>();
  private final List<String> dataEvents = new ArrayList<>();
  private final PresentMembers present = new PresentMembers();
  private final QuorumReports reports =
      new QuorumReports(
          () -> STARTED_AT,
          present,
          new CatchUpRule(new Monitoring(), present, member -> false),
          new Monitoring(),
          events::add,
          event -> dataEvents.add(event.type() + " " + event.id()));

  private void write(String owner, String json) {
    write(owner, Recovery.KEY, json);
  }

  private void write(String owner, String key, String json) {
    reports.stateChanged(
        new StateEntry(
            owner,
            key,
            Bytes.wrap(Buffer.buffer(json).getBytes()),
            new StateVersion(1, 1),
            STARTED_AT,
            OptionalLong.empty(),
            "",
            false));
  }

  @Test
  void reportsARecoveryOnceWhenSeveralNodesPublishIt() {
    Recovery first = new Recovery("a/2", 2_000, "b", "");
    Recovery second = new Recovery("a/3", 3_000, "b", "");
    write("a", first.toJson().encode());
    write("a", second.toJson().encode());
    write("b", new Recovery("a/2", 2_005, "b", "").toJson().encode());
    assertEquals(List.of(first, second), events);
  }

  @Test
  void ignoresRecoveriesFromBeforeItsStart() {
    write("a", new Recovery("a/2", STARTED_AT - 1, "b", "").toJson().encode());
    assertEquals(List.of(), events);
  }

  private void member(String name, MemberState state) {
    MemberEvent event =
        SampleMembers.event("r", 1, MemberEventType.UPDATE, SampleMembers.plain(name, state, 1));
    present.changed(event);
    reports.reportConflict();
  }

  private void conflict(String owner, long size) {
    List<SharedDataConflict.Data> data =
        Stream.of("1", "2")
            .map(id -> new SharedDataConflict.Data(id, List.of("n" + id), true, true, size, 0, 0))
            .toList();
    write(owner, SharedDataConflict.KEY, new SharedDataConflict(owner, data).toJson().encode());
  }

  private JsonObject stats() {
    return reports.addTo(
        new JsonObject().put("gauges", new JsonObject()).put("counters", new JsonObject()),
        all -> all);
  }

  @Test
  void reportsAConflictOnceAndForAsLongAsAReachableNodeDoes() {
    member("a", MemberState.ALIVE);
    member("b", MemberState.ALIVE);
    conflict("a", 1);
    conflict("b", 1);
    conflict("b", 2);
    write("a", SharedDataConflict.KEY, "");
    assertEquals(List.of("data-conflict 1,2"), dataEvents);
    assertEquals(Optional.of("b"), reports.recoveryTarget());
    assertEquals(1, stats().getJsonObject("gauges").getInteger(SharedDataConflict.GAUGE));

    member("b", MemberState.DEAD);
    assertEquals(QuorumStatus.UNKNOWN, reports.status());
    member("b", MemberState.ALIVE);
    assertEquals(QuorumStatus.CONFLICT, reports.status());
    assertEquals(2, dataEvents.size());
  }

  private static JsonObject discard(String id, long at) {
    return new SharedDataEvent(SharedDataEvent.DISCARDED, id, at, "discarded").toJson();
  }

  private void discards(String owner, Object... events) {
    write(
        owner,
        SharedDataEvent.DISCARDS_KEY,
        JsonObject.of("discards", JsonArray.of(events)).encode());
  }

  @Test
  void reportsEachDiscardOnce() {
    discards("a", discard("old", STARTED_AT - 1), discard("x", 2_000));
    discards("b", discard("x", 2_001), discard("y", 2_002));
    discards("c", "invalid");
    assertEquals(List.of("data-discarded x", "data-discarded y"), dataEvents);
    assertEquals(2, stats().getJsonObject("counters").getLong("discards"));
  }

  @Test
  void ignoresInvalidValues() {
    List.of("x", "[]", "null", "7", "{}", "{\"id\":1}").forEach(json -> write("a", json));
    assertEquals(List.of(), events);
  }

  @Test
  void countsEventsFromTheMillisecondOfItsStart() {
    write("a", new Recovery("a/2", STARTED_AT, "b", "").toJson().encode());
    discards("a", discard("x", STARTED_AT));
    assertEquals(JsonObject.of("recoveries", 1, "discards", 1), stats().getJsonObject("counters"));
  }

  @Test
  void reportsAConflictAgainAfterItWasWithdrawn() {
    member("a", MemberState.ALIVE);
    conflict("a", 1);
    assertEquals(List.of("data-conflict 1,2"), dataEvents);
    write("a", SharedDataConflict.KEY, "");
    conflict("a", 1);
    assertEquals(List.of("data-conflict 1,2", "data-conflict 1,2"), dataEvents);
  }

  @Test
  void ignoresTheDataReportOfAFailedMember() {
    member("b", MemberState.ALIVE);
    write("b", DataReport.KEY, "{}");
    assertEquals(0, stats().getJsonObject("gauges").getInteger("data.problems.disk-slow"));
    member("b", MemberState.DEAD);
    assertEquals(new JsonObject(), stats().getJsonObject("gauges"));
  }
}
