package io.gossip.core.protocol.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.ViewMessage;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Layer;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Two peers find the members whose entries differ, and exchange only those. */
class ViewRepairTest {
  private final Fixture first = new Fixture("first", Fixture.FIRST, ProtocolConfig.lan());
  private final Fixture second = new Fixture("second", Fixture.SECOND, ProtocolConfig.lan());

  /** The names of all members that either peer has sent to the other. */
  private final Set<String> told = new TreeSet<>();

  ViewRepairTest() {
    meet(first, second);
    meet(second, first);
  }

  private static void meet(Fixture peer, Fixture other) {
    Entry own = other.core.self().entry();
    Entry entry = peer.add(own.name(), own.address(), MemberState.ALIVE, 1, Bytes.EMPTY);
    peer.core.members().announced(entry, true);
  }

  private static Entry hold(Fixture peer, int number, MemberState state, long incarnation) {
    MemberAddress address =
        MemberAddress.parse("10.1." + number / 200 + "." + (1 + number % 200) + ":7946");
    return peer.add("n" + number, address, state, incarnation, Bytes.EMPTY);
  }

  private void holdAlike(int from, int until) {
    for (int i = from; i < until; i++) {
      hold(first, i, MemberState.ALIVE, 1);
      hold(second, i, MemberState.ALIVE, 1);
    }
  }

  /** Runs an immediate repair on the first peer, and returns the number of requests. */
  private int repair() {
    first.core.members().digest().look(first.now, 0);
    second.core.members().digest().look(second.now, 0);
    first.out.streams.clear();
    first.rules.woken(first.now, new Wakeup.CatchUpDue("second", 0), first.out);
    return talk();
  }

  /**
   * Carries the first peer's requests to the second and the responses back, until the repair ends.
   */
  private int talk() {
    int asked = 0;
    while (!first.out.streams.isEmpty()) {
      asked++;
      RecordedEffects.Stream stream = first.out.streams.remove(0);
      note(stream.request());
      second.out.replies.clear();
      second.rules.server().received(second.now, 1, Fixture.FIRST, stream.request(), second.out);
      GossipMessage answer = second.out.replies.get(0);
      note(answer);
      first.rules.client().answered(first.now, stream.token(), answer, first.out);
    }
    return asked;
  }

  private void note(GossipMessage message) {
    if (message instanceof ViewMessage.Entries entries) {
      entries.nodes().forEach(node -> told.add(node.name()));
    }
  }

  private void assertAlike() {
    assertEquals(OwnWord.digest(first.core), OwnWord.digest(second.core));
  }

  /** Otherwise no view would ever be compared again. */
  @Test
  void anUnexpectedResponseEndsTheRepair() {
    hold(second, 500, MemberState.ALIVE, 1);
    first.rules.woken(first.now, new Wakeup.CatchUpDue("second", 0), first.out);
    long token = first.out.streams.get(0).token();
    PushPull whole = new PushPull(false, List.of(), Bytes.EMPTY);
    first.rules.client().answered(first.now, token, whole, first.out);
    assertEquals(2, repair());
    assertAlike();
  }

  @Test
  void bothPeersHaveTheNewerEntriesAfterTwoRequests() {
    holdAlike(0, 300);
    hold(first, 400, MemberState.ALIVE, 1);
    hold(second, 500, MemberState.ALIVE, 1);
    hold(first, 600, MemberState.ALIVE, 7);
    hold(second, 600, MemberState.ALIVE, 6);
    assertEquals(2, repair());
    assertAlike();
    assertEquals(304 - 1 + 2, first.core.members().known());
    assertEquals(7, second.core.members().get("n600").incarnation());
    assertEquals(Set.of("n400", "n500", "n600"), told);
  }

  @Test
  void equalViewsNeedOneRequest() {
    holdAlike(0, 300);
    assertEquals(1, repair());
    assertEquals(Set.of(), told);
  }

  @Test
  void aMissedFailureOrLeaveIsRepaired() {
    for (MemberState gone : List.of(MemberState.DEAD, MemberState.LEFT)) {
      int number = gone == MemberState.DEAD ? 1 : 2;
      final Entry there = hold(first, number, MemberState.ALIVE, 3);
      hold(second, number, gone, 3);
      repair();
      boolean left = gone == MemberState.LEFT;
      assertEquals(left ? MemberState.LEFT : MemberState.SUSPECT, there.state());
      assertEquals(left ? null : "second", left ? null : there.suspicion().accuser());
    }
  }

  /** The other members already have all of it. */
  @Test
  void aNewcomerDoesNotGossipWhatItLearns() {
    hold(second, 1, MemberState.ALIVE, 1);
    repair();
    assertEquals(MemberState.ALIVE, first.core.members().get("n1").state());
    assertTrue(first.core.queue().isEmpty());
    first.core.broadcast("n1", new Suspect(1, "n1", "x"));
    assertTrue(first.core.queue().holds("n1"), "what comes later it does");
  }

  /** A message carries at most a thousand members. */
  @Test
  void veryLargeDifferencesAreRepairedStepByStep() {
    for (int i = 0; i < 2_500; i++) {
      hold(first, i, MemberState.ALIVE, 1);
    }
    for (int i = 3_000; i < 4_100; i++) {
      hold(second, i, MemberState.ALIVE, 1);
    }
    repair();
    assertEquals(2 * 1_024, told.size());
    assertNotEquals(OwnWord.digest(first.core), OwnWord.digest(second.core));
    repair();
    repair();
    assertAlike();
  }

  /** An update that is still in transit needs no repair. */
  @Test
  void aViewThatHasJustChangedIsGivenTwoSeconds() {
    hold(second, 1, MemberState.ALIVE, 1);
    second.core.members().digest().look(second.now, 0);
    first.now -= 10_000;
    first.rules.agreement().heard(first.now, known(), OwnWord.digest(second.core), first.out);
    Wakeup due = first.out.wakeup(Wakeup.ViewsDiffer.class);
    first.now += 10_000;
    second.now += 1_999;
    first.rules.woken(first.now - 6_000, due, first.out);
    assertEquals(1, talk());
    assertEquals(List.of("second"), first.rules.agreement().names());
    second.now += 1;
    first.rules.woken(first.now, due, first.out);
    assertEquals(2, talk());
    assertAlike();
    assertTrue(first.core.queue().holds("n1"), "whoever else has missed it is told");
  }

  private Entry known() {
    return first.core.members().get("second");
  }

  @Test
  void onlyVertxGossipPeersAreAnswered() {
    ViewMessage.Buckets question = new ViewMessage.Buckets("first", 1, 1, List.of(1L, 2L, 3L, 4L));
    ViewMessage.Buckets odd = new ViewMessage.Buckets("first", 1, 1, List.of(1L, 2L, 3L));
    ViewMessage.Buckets nobody = new ViewMessage.Buckets("nobody", 1, 1, List.of(1L, 2L));
    second.rules.server().received(second.now, 1, Fixture.FIRST, question, second.out);
    assertEquals(1, second.out.replies.size());
    second.rules.server().received(second.now, 2, Fixture.FIRST, odd, second.out);
    second.rules.server().received(second.now, 3, Fixture.FIRST, nobody, second.out);
    second.core.members().announced(second.core.members().get("first"), false);
    second.rules.server().received(second.now, 4, Fixture.FIRST, question, second.out);
    assertEquals(1, second.out.replies.size());
    assertEquals(List.of(2L, 3L, 4L), second.out.closed);
  }

  /** It would not fit the message, so a full push/pull transfers it. */
  @Test
  void upperLayerStateBeyondTwoMegabytesIsOmitted() {
    for (int size : new int[] {2 << 20, (2 << 20) + 1}) {
      Bytes state = Bytes.wrap(new byte[size]);
      second.core.layer(new LayerWith(state));
      ViewMessage.Entries question =
          new ViewMessage.Entries("first", 1, 1, List.of(), List.of(), Bytes.EMPTY);
      second.out.replies.clear();
      second.rules.server().received(second.now, 1, Fixture.FIRST, question, second.out);
      ViewMessage.Entries answer = (ViewMessage.Entries) second.out.replies.get(0);
      assertEquals(size == 2 << 20 ? size : 0, answer.layerState().length());
      assertEquals(List.<NodeState>of(), answer.nodes());
    }
  }

  private record LayerWith(Bytes state) implements Layer {
    @Override
    public Bytes localState() {
      return state;
    }

    @Override
    public Bytes ackPayload() {
      return Bytes.NIL;
    }

    @Override
    public long beside() {
      return 0;
    }

    @Override
    public Bytes stateOf(Set<String> names) {
      return state;
    }
  }
}
