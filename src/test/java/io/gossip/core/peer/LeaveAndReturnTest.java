package io.gossip.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Origin;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.JoinIntent;
import io.gossip.core.message.serf.LeaveIntent;
import io.gossip.core.message.serf.SerfMessage;
import io.gossip.core.message.serf.SerfPushPull;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.SerfTags;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What real Serf agents need to see a leave as a leave and a return as a return.
 *
 * <p>Serf counts a leave that it hears of in an exchange of state one later than it was said.
 * Whoever is here must say so with a time beyond that, or a Serf agent that has just come shows him
 * as leaving for ever. And an agent that hears of a death before the intent to leave calls it a
 * failure.
 */
class LeaveAndReturnTest {
  private static final long SERF_ADDS = 1;
  private static final MemberAddress OTHER = MemberAddress.parse("127.0.0.1:7947");
  private static final Bytes VERSIONS = Bytes.ofHex("010502020505");

  private final SerfCodec serf = new SerfCodec();

  /** To whom it was said that we are here. */
  private final List<MemberAddress> told = new ArrayList<>();

  private final List<String> events = new ArrayList<>();
  private final List<SerfMessage> sent = new ArrayList<>();
  private final PriorityQueue<Due> wakeups = new PriorityQueue<>(Comparator.comparing(Due::at));
  private final List<GossipMessage> packets = new ArrayList<>();
  private long now = 1_000;

  private record Due(long at, Wakeup wakeup) {}

  private final PeerEffects out =
      new SilentEffects() {
        @Override
        public void sendPacket(MemberAddress to, List<Encoded> parts, boolean checksummed) {
          for (Encoded part : parts) {
            packets.add(part.message());
            if (part.message() instanceof UserMessage message) {
              serf.decode(message.payload()).ifPresent(sent::add);
              if (serf.decode(message.payload()).orElse(null) instanceof JoinIntent) {
                told.add(to);
              }
            }
          }
        }

        @Override
        public void event(UserEvent event) {
          events.add(event.payload().text());
        }

        @Override
        public void wakeAfter(long millis, Wakeup wakeup) {
          wakeups.add(new Due(now + millis, wakeup));
        }
      };

  private final Peer peer = TestPeer.alone();

  @BeforeEach
  void withFiveOthers() {
    peer.start(now, out);
    for (int port = 7_947; port < 7_952; port++) {
      MemberAddress address = MemberAddress.parse("127.0.0.1:" + port);
      Bytes tags = new SerfTags().encode(Map.of());
      Alive alive = new Alive(1, "other-" + port, address, tags, VERSIONS, Announcement.NONE);
      peer.received(now, new Origin(OTHER, 100), alive, out);
    }
    wake();
    told.clear();
  }

  @Test
  void whoHasLeftComesBackBeyondHisLeave() {
    peer.leave(now, out);
    wake();
    final LeaveIntent leave = only(LeaveIntent.class);
    peer.rejoin(now, out);
    wake();
    assertBeyond(leave.time());
  }

  /** The others hold him as leaving until they hear it. */
  @Test
  void whoStaysBeforeHisLeaveHasBeenSpreadSaysSoAsOftenAsAnythingElse() {
    peer.leave(now, out);
    pass(395);
    peer.rejoin(now, out);
    wake();
    assertEquals(5, told.size(), told::toString);
  }

  @Test
  void whoStaysBeforeHisLeaveHasBeenSpreadMissesNoEvent() {
    exchange(new SerfPushPull(1, List.of(), List.of(), 1, 1, 512, List.of()));
    peer.leave(now, out);
    peer.rejoin(now, out);
    now += 1_000;
    Event event = new Event("deploy", Bytes.ofText("v2"), 500, EventId.NONE);
    intent(
        new SerfPushPull(
            1, List.of(), List.of(), 6, 1, 512, List.of(new Slot(5, 5, List.of(event)))));
    assertEquals(List.of("v2"), events);
  }

  /** The wait of the first leave is not that of the second. */
  @Test
  void whoLeavesASecondTimeGivesHisWordAsMuchTime() {
    peer.leave(now, out);
    pass(350);
    peer.rejoin(now, out);
    peer.leave(now, out);
    pass(399);
    assertFalse(peer.leaving());
    pass(1);
    assertTrue(peer.leaving());
  }

  @Test
  void whoIsHeldForGoneObjectsBeyondHisLeave() {
    exchange(
        new SerfPushPull(
            7,
            List.of(new SerfPushPull.StatusTime("self", 100)),
            List.of("self"),
            1,
            1,
            512,
            List.of()));
    assertBeyond(100);
  }

  @Test
  void whoIsToldOfANewerIntentOfHisOwnGoesBeyondIt() {
    exchange(
        new SerfPushPull(
            7, List.of(new SerfPushPull.StatusTime("self", 100)), List.of(), 1, 1, 512, List.of()));
    assertBeyond(100);
  }

  @Test
  void whoIsToldToLeaveObjectsOnceBeyondThat() {
    Bytes order = serf.encode(new LeaveIntent(100, "self", false));
    for (int times = 0; times < 4; times++) {
      peer.received(now, new Origin(OTHER, 100), new UserMessage(order), out);
    }
    wake();
    assertBeyond(100);
    assertEquals(1, sent.stream().distinct().count(), sent::toString);
  }

  @Test
  void whoSaysOfItselfThatItHasLeftForGoodObjects() {
    peer.serf().forceLeave(now, "self", false, out);
    wake();
    assertEquals(0, peer.counts().leaving());
    assertTrue(sent.stream().noneMatch(LeaveIntent.class::isInstance), sent::toString);
  }

  @Test
  void eachOfASmallGroupIsToldDirectlyThatWeLeave() {
    peer.leave(now, out);
    assertEquals(5, sent.stream().filter(LeaveIntent.class::isInstance).count());
  }

  @Test
  void theIntentOfAnotherToLeaveIsPassedOnBeforeItsDeath() {
    sent.clear();
    packets.clear();
    String leaver = "other-7950";
    Bytes intent = serf.encode(new LeaveIntent(100, leaver, false));
    peer.received(now, new Origin(OTHER, 100), new Dead(1, leaver, leaver), out);
    peer.received(now, new Origin(OTHER, 100), new UserMessage(intent), out);
    wake();
    UserMessage last = new UserMessage(intent);
    int death = packets.indexOf(new Dead(1, leaver, leaver));
    assertTrue(packets.contains(last), "the intent is passed on");
    assertTrue(death > packets.lastIndexOf(last), "the death is passed on later");
  }

  @Test
  void anIntentWaitsForItsMemberAlsoWhenTheClockIsSetForward() {
    intent(new LeaveIntent(100, "late", false));
    now += 3_600_000;
    peer.clockSet(now, 3_600_000, out);
    intent(new LeaveIntent(101, "later", false));
    MemberAddress address = MemberAddress.parse("127.0.0.1:7999");
    Bytes tags = new SerfTags().encode(Map.of());
    Alive alive = new Alive(1, "late", address, tags, VERSIONS, Announcement.NONE);
    peer.received(now, new Origin(OTHER, 100), alive, out);
    assertEquals(1, peer.counts().leaving());
  }

  /**
   * Told by somebody who had heard of the return first, and of the leave behind it: nothing newer
   * comes, as the member itself knows of no leave.
   */
  @Test
  void whoIsStillThereAfterMinutesHasNotLeft() {
    long told = now;
    reportLeft("other-7950", 1);
    assertEquals(1, peer.counts().leaving());
    now = told + 2 * 60_000;
    List<Due> due = wakeups.stream().filter(each -> each.at() == now).toList();
    due.forEach(each -> peer.woken(now, each.wakeup(), out));
    assertEquals(0, peer.counts().leaving());
    assertEquals(6, peer.counts().alive() + peer.counts().suspect());
  }

  @Test
  void aRememberedLeaveWithoutATimeDoesNotMarkAPresentMember() {
    reportLeft("other-7950", 0);
    assertEquals(0, peer.counts().leaving());
  }

  private void reportLeft(String member, long time) {
    List<SerfPushPull.StatusTime> times = List.of(new SerfPushPull.StatusTime(member, time));
    exchange(new SerfPushPull(time + 1, times, List.of(member), 1, 1, 512, List.of()));
  }

  private void intent(SerfMessage message) {
    peer.received(now, new Origin(OTHER, 100), new UserMessage(serf.encode(message)), out);
  }

  private void exchange(SerfPushPull state) {
    peer.streamReceived(now, 1, OTHER, new PushPull(false, List.of(), serf.encode(state)), out);
    wake();
  }

  private void assertBeyond(long leave) {
    long join = only(JoinIntent.class).time();
    assertTrue(join > leave + SERF_ADDS, "join " + join + " after leave " + leave);
  }

  private <T> T only(Class<T> kind) {
    return sent.stream().filter(kind::isInstance).map(kind::cast).findFirst().orElseThrow();
  }

  private void wake() {
    pass(2_000);
  }

  /** Lets come what is due within so many milliseconds. */
  private void pass(long millis) {
    long end = now + millis;
    while (wakeups.peek().at() <= end) {
      Due due = wakeups.remove();
      now = Math.max(now, due.at());
      peer.woken(now, due.wakeup(), out);
    }
    now = end;
  }
}
