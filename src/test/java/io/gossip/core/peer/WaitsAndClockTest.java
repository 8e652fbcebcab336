package io.gossip.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Origin;
import io.gossip.core.protocol.Identity;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.core.serf.Question;
import io.gossip.core.state.StateConfig;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Timeouts keep their length when the clock is set forward. */
class WaitsAndClockTest {
  private static final long HOUR = 3_600_000;
  private static final long PATIENCE = 5_000;
  private static final MemberAddress ELSEWHERE = MemberAddress.parse("127.0.0.1:7947");

  private final Map<Long, List<String>> ended = new TreeMap<>();
  private final List<IncomingQuery> asked = new ArrayList<>();
  private final List<String> answers = new ArrayList<>();
  private final PeerEffects out =
      new SilentEffects() {
        @Override
        public void confirmed(long token, List<String> missing) {
          ended.put(token, missing);
        }

        @Override
        public void asked(IncomingQuery query) {
          asked.add(query);
        }

        @Override
        public void answered(long token, String from, Bytes payload) {
          answers.add(from + " " + payload.text());
        }
      };
  private final Peer peer = TestPeer.alone();
  private long now = 1_700_000_000_000L;

  private void startBesideAnother() {
    Identity own = peer.identity();
    Identity other = new Identity("other", ELSEWHERE, own.meta(), own.versions());
    peer.startAmong(now, List.of(own, other), out);
    peer.state().set(now, "key", Bytes.ofText("1"), 0, "", out);
  }

  private void setClock() {
    now += HOUR;
    peer.clockSet(now, HOUR, out);
  }

  private void pass(long millis) {
    now += millis;
    peer.woken(now, new TagsWakeup(), out);
    peer.woken(now, new StateWakeup.ConfirmationsDue(), out);
    peer.woken(now, new StateWakeup.CatchUpDue(), out);
  }

  @Test
  void silentMembersKeepTheirFullTimeout() {
    startBesideAnother();
    final long tags = peer.confirmTags(now, PATIENCE, out);
    final long state = peer.state().confirm(now, peer.state().version(), PATIENCE, out);
    pass(100);
    setClock();
    pass(PATIENCE - 200);
    assertEquals(Map.of(), ended);
    pass(100);
    assertEquals(Map.of(tags, List.of("other"), state, List.of("other")), ended);
  }

  @Test
  void anUnlimitedWaitStaysUnlimited() {
    startBesideAnother();
    assertTrue(peer.confirmTags(now, Long.MAX_VALUE, out) > 0);
    assertTrue(peer.state().confirm(now, peer.state().version(), Long.MAX_VALUE, out) > 0);
    pass(100);
    setClock();
    pass(HOUR);
    assertEquals(Map.of(), ended);
  }

  @Test
  void aCatchUpIsNotConfirmedBeforeItsTokenIsReturned() {
    peer.start(now, out);
    long token = peer.state().catchUp(now, true, out);
    assertEquals(Map.of(), ended);
    pass(0);
    assertEquals(Map.of(token, List.of()), ended);
  }

  /** A member may turn out to have state a moment after it is first listed. */
  @Test
  void aCatchUpDoesNotCompleteEarly() {
    peer.start(now, out);
    Identity own = peer.identity();
    peer.received(
        now,
        new Origin(ELSEWHERE, 100),
        new Alive(7, "other", ELSEWHERE, own.meta(), own.versions(), Announcement.NONE),
        out);
    final long token = peer.state().catchUp(now, true, out);
    pass(100);
    setClock();
    pass(100);
    assertEquals(Map.of(), ended);
    pass(1_000);
    assertEquals(Map.of(token, List.of()), ended);
  }

  @Test
  void aSeedKeepsItsTimeToRespondBeforeItIsReported() {
    Peer newcomer = TestPeer.with(List.of("seed.example:7946"), StateConfig.DEFAULT, false);
    newcomer.start(now, out);
    now += HOUR;
    newcomer.clockSet(now, HOUR, out);
    assertEquals(List.of(), newcomer.problems(now));
    now += HOUR;
    assertEquals(1, newcomer.problems(now).size());
  }

  @Test
  void aQueryIsStillAnswered() {
    startBesideAnother();
    peer.serf().ask(now, new Question("load", Bytes.EMPTY, List.of(), false, 0, PATIENCE), out);
    setClock();
    peer.serf().answer(now, asked.get(0).token(), Bytes.ofText("0.5"), out);
    assertEquals(List.of("self 0.5"), answers);
  }
}
