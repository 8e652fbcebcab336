package io.gossip.integration.cluster.eventbus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.Registrations;
import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.EventReasons;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which nodes and consumers are listed, in whatever order their updates arrive. */
class BusNodesTest {
  private final List<String> updates = new ArrayList<>();
  private final Set<String> wanted = new TreeSet<>(Set.of("a", "b", "c"));
  private final BusNodes nodes =
      new BusNodes(
          new RegistrationListener() {
            @Override
            public void registrationsUpdated(RegistrationUpdateEvent event) {
              updates.add(event.address() + ids(event.registrations()));
            }

            @Override
            public boolean wantsUpdatesFor(String address) {
              return wanted.contains(address);
            }
          },
          Runnable::run);

  @BeforeEach
  void listen() {
    nodes.all().joined("self", "self@0");
    nodes.listener(
        new NodeListener() {
          @Override
          public void nodeAdded(String id) {
            updates.add("+" + id);
          }

          @Override
          public void nodeLeft(String id) {
            updates.add("-" + id);
          }
        });
  }

  private static List<String> ids(List<RegistrationInfo> registrations) {
    return registrations.stream().map(RegistrationInfo::nodeId).toList();
  }

  private List<String> consumers(String address) {
    return ids(nodes.registrations(address));
  }

  private List<String> news() {
    List<String> all = List.copyOf(updates);
    updates.clear();
    return all;
  }

  private void member(String name, MemberState state) {
    Member member = SampleMembers.plain(name, state, 1);
    nodes.changed(SampleMembers.event("r", 1, MemberEventType.UPDATE, member));
  }

  private void state(String peer, String key, Bytes value) {
    nodes.stateChanged(
        new StateEntry(peer, key, value, StateVersion.ZERO, 0, OptionalLong.empty(), "", false));
  }

  private void node(String peer, String run, int port) {
    state(peer, VertxNode.KEY, new VertxNode(run, "127.0.0.1", port, null).toBytes());
  }

  private void consumes(String peer, String run, Map<String, Integer> handlers) {
    state(
        peer, Registrations.KEY_PREFIX + "00", Registrations.encode(run, new TreeMap<>(handlers)));
  }

  @Test
  void onlyAForceLeaveOfAFailedMemberIsNotAnOrderlyLeave() {
    Map<String, String> reasons =
        Map.of(
            "own", "left", "late", EventReasons.REPORTED_LEFT, "forced", EventReasons.FORCE_LEAVE);
    reasons.forEach(
        (name, reason) -> {
          member(name, MemberState.ALIVE);
          state(name, VertxNode.KEY, new VertxNode("1", "127.0.0.1", 1, null).toBytes());
          member(name, MemberState.DEAD);
          state(name, VertxNode.KEY, Bytes.EMPTY);
          assertFalse(nodes.all().leftInOrder(name + "@1"));
          Member left = SampleMembers.plain(name, MemberState.LEFT, 1);
          MemberCounts counts = MemberCounts.of(List.of(left));
          nodes.changed(
              new MemberEvent(
                  "r", 1, 0, MemberEventType.LEAVE, left, counts, reason, Evidence.NONE));
          nodes.changed(
              new MemberEvent("r", 2, 0, MemberEventType.REAP, left, counts, "", Evidence.NONE));
          assertTrue(nodes.all().ended(name + "@1"));
          assertEquals(!name.equals("forced"), nodes.all().leftInOrder(name + "@1"), name);
        });
  }

  @Test
  void onlyANodeWhoseSuspicionExpiredMayStillRun() {
    var suspicion = Optional.of(new Evidence.Accusation("y", List.of(), 0, 4_000));
    var silence =
        new Evidence("y", Optional.empty(), suspicion, List.of(), OptionalDouble.empty(), 0);
    var refusal = new Evidence.Attempt(0, Evidence.Way.CONNECT, "", Evidence.Outcome.REFUSED, 1);

    failWith(silence);
    assertTrue(nodes.all().timedOut("x@1"));
    failWith(silence.with(List.of(refusal)));
    assertFalse(nodes.all().timedOut("x@1"));
    failWith(silence);
    node("x", "2", 5);
    member("x", MemberState.ALIVE);
    assertFalse(nodes.all().timedOut("x@1"));
  }

  private void failWith(Evidence evidence) {
    node("x", "1", 5);
    member("x", MemberState.ALIVE);
    Member dead = SampleMembers.plain("x", MemberState.DEAD, 1);
    MemberCounts counts = MemberCounts.of(List.of(dead));
    nodes.changed(new MemberEvent("r", 1, 0, MemberEventType.FAILED, dead, counts, "", evidence));
  }

  @Test
  void aCanceledLeaveIsForgotten() {
    member("x", MemberState.ALIVE);
    state("x", VertxNode.KEY, new VertxNode("1", "127.0.0.1", 1, null).toBytes());
    member("x", MemberState.LEAVING);
    assertTrue(nodes.all().leftInOrder("x@1"));
    member("x", MemberState.ALIVE);
    member("x", MemberState.DEAD);
    assertFalse(nodes.all().leftInOrder("x@1"));
  }

  @Test
  void aLeaveThatAppliesToARestartedMemberIsNotThatOfItsCrashedNode() {
    member("x", MemberState.ALIVE);
    node("x", "1", 5);
    member("x", MemberState.DEAD);
    member("x", MemberState.LEAVING);
    node("x", "2", 5);
    member("x", MemberState.ALIVE);
    assertFalse(nodes.all().leftInOrder("x@1"));
  }

  @Test
  void anOrderlyLeaveOutlastsTheRestartOfItsMember() {
    member("x", MemberState.ALIVE);
    node("x", "1", 5);
    member("x", MemberState.LEAVING);
    node("x", "2", 5);
    Member back = SampleMembers.plain("x", MemberState.ALIVE, 2);
    MemberCounts counts = MemberCounts.of(List.of(back));
    nodes.changed(
        new MemberEvent(
            "r", 1, 0, MemberEventType.JOIN, back, counts, EventReasons.RESTARTED, Evidence.NONE));
    member("x", MemberState.ALIVE);
    assertTrue(nodes.all().leftInOrder("x@1"));
  }

  @Test
  void aNodeIsListedOnceItsUpdatesHaveArrivedInAnyOrder() {
    consumes("x", "1", Map.of("a", 2));
    node("x", "1", 5);
    assertEquals(List.of("self@0"), nodes.all().ids());
    assertNull(nodes.info("x@1"));
    member("x", MemberState.ALIVE);
    assertEquals(List.of("+x@1", "a[x@1, x@1]"), news());
    assertEquals(new NodeInfo("127.0.0.1", 5, null), nodes.info("x@1"));
    member("y", MemberState.ALIVE);
    node("y", "2", 6);
    assertEquals(List.of("+y@2"), news());
    consumes("y", "2", Map.of("a", 1, "unwanted", 1));
    assertEquals(List.of("a[x@1, x@1, x@1, y@2, y@2]"), news());
    assertEquals(List.of("y@2"), consumers("unwanted"));
    assertEquals(List.of("self@0", "x@1", "y@2"), nodes.all().ids());
  }

  @Test
  void onlyChangedAddressesAreUpdated() {
    node("x", "1", 5);
    member("x", MemberState.ALIVE);
    consumes("x", "1", Map.of("a", 1, "b", 1));
    news();
    consumes("x", "1", Map.of("a", 1, "b", 2, "c", 1));
    assertEquals(List.of("b[x@1, x@1]", "c[x@1]"), news());
    consumes("x", "1", Map.of("a", 1));
    assertEquals(List.of("b[]", "c[]"), news());
    member("x", MemberState.SUSPECT);
    node("x", "1", 7);
    assertEquals(List.of(), news());
    assertEquals(7, nodes.info("x@1").port());
  }

  @Test
  void consumersDisappearAndReturnWithTheirNode() {
    node("x", "1", 5);
    member("x", MemberState.ALIVE);
    consumes("x", "1", Map.of("a", 1, "unwanted", 1));
    for (MemberState gone : List.of(MemberState.DEAD, MemberState.LEAVING, MemberState.LEFT)) {
      news();
      member("x", gone);
      assertEquals(List.of("a[]", "-x@1"), news());
      assertNull(nodes.info("x@1"));
      assertEquals(List.of(), consumers("unwanted"));
      member("x", MemberState.ALIVE);
      assertEquals(List.of("+x@1", "a[x@1]"), news());
      assertEquals(List.of("x@1"), consumers("unwanted"));
    }
  }

  @Test
  void aPeerThatRestartsUnderItsNameIsAnotherNode() {
    node("x", "1", 5);
    member("x", MemberState.ALIVE);
    consumes("x", "1", Map.of("a", 1));
    news();
    node("x", "2", 6);
    assertEquals(List.of("a[]", "-x@1", "+x@2"), news());
    assertNull(nodes.info("x@1"));
    consumes("x", "2", Map.of("a", 1));
    assertEquals(List.of("a[x@2]"), news());
    assertEquals(List.of("self@0", "x@2"), nodes.all().ids());
  }

  @Test
  void deletedAndMalformedKeysListNothing() {
    node("x", "1", 5);
    member("x", MemberState.ALIVE);
    consumes("x", "1", Map.of("a", 1));
    state("x", Registrations.KEY_PREFIX + "01", Bytes.ofText("nonsense"));
    state("x", VertxNode.KEY, Bytes.ofText("{}"));
    assertEquals(List.of("x@1"), consumers("a"));
    state("x", Registrations.KEY_PREFIX + "00", Bytes.EMPTY);
    assertEquals(List.of(), consumers("a"));
    state("x", VertxNode.KEY, Bytes.EMPTY);
    assertEquals(List.of("self@0"), nodes.all().ids());
  }
}
