package io.gossip.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Origin;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.SerfPushPull;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.state.StateConfig;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.SerfTags;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Serf agents do not say how old their events are. */
class OldEventsTest {
  private static final MemberAddress AGENT = MemberAddress.parse("127.0.0.1:8001");
  private static final long DAY = 24 * 3_600_000L;
  private static final Bytes VERSIONS = Bytes.ofHex("010502020505");

  private final SerfCodec serf = new SerfCodec();
  private final List<String> heard = new ArrayList<>();
  private final List<GossipMessage> answers = new ArrayList<>();
  private final PeerEffects out =
      new SilentEffects() {
        @Override
        public void event(UserEvent event) {
          heard.add(event.payload().text());
        }

        @Override
        public void reply(long token, GossipMessage answer) {
          answers.add(answer);
        }
      };

  private Peer joined(boolean replay) {
    Peer peer = TestPeer.with(List.of(), StateConfig.DEFAULT, replay);
    peer.start(0, out);
    tell(peer, 1_000, 514, 512, 513);
    return peer;
  }

  /** A push/pull from a Serf agent, with events of these Lamport times and a later clock. */
  private void tell(Peer peer, long now, long... times) {
    Slot[] ring = new Slot[512];
    long clock = 0;
    for (long time : times) {
      Event event =
          new Event(
              "deploy", Bytes.ofText("at " + time), SerfPushPull.Event.UNKNOWN_AGE, EventId.NONE);
      ring[(int) (time % 512)] = new Slot((int) (time % 512), time, List.of(event));
      clock = Math.max(clock, time + 1);
    }
    tell(peer, now, clock, Stream.of(ring).filter(Objects::nonNull).toList());
  }

  /** A push/pull from a vertx-gossip peer, which includes the age of its event. */
  private void tell(Peer peer, long now, Event event, long time) {
    tell(peer, now, time + 1, List.of(new Slot((int) (time % 512), time, List.of(event))));
  }

  private void tell(Peer peer, long now, long clock, List<Slot> slots) {
    SerfPushPull state = new SerfPushPull(1, List.of(), List.of(), clock, 1, 512, slots);
    Bytes tags = new SerfTags().encode(Map.of());
    NodeState agent = new NodeState("agent", AGENT, tags, 1, 0, VERSIONS, Announcement.NONE);
    PushPull request = new PushPull(false, List.of(agent), serf.encode(state));
    peer.streamReceived(now, now, AGENT, request, out);
  }

  @Test
  void eventsThatAnAgentHasAtTheJoinAreOld() {
    Peer peer = joined(false);
    assertEquals(List.of(), heard);
    tell(peer, 30_000, 510, 511);
    assertEquals(List.of(), heard, "another may hold what the first had forgotten");
    tell(peer, 90_000, 509, 514);
    assertEquals(List.of(), heard, "and so may a third, much later");
  }

  @Test
  void oldEventsStayOldWhileTheyAreStillGossiped() {
    Peer peer = joined(false);
    UserEvent event = new UserEvent(514, "deploy", Bytes.ofText("at 514"), false);
    peer.received(1_010, new Origin(AGENT, 100), new UserMessage(serf.encode(event)), out);
    assertEquals(List.of(), heard);
  }

  /** As when NTP corrects the clock soon after the boot. */
  @Test
  void oldEventsStayOldWhenTheClockIsSetForward() {
    Peer peer = joined(false);
    tell(peer, 2_000, new Event("deploy", Bytes.ofText("yesterday"), DAY, EventId.NONE), 515);
    long later = 10_000 + 7 * DAY;
    peer.clockSet(later, 7 * DAY, out);
    tell(
        peer,
        later,
        new Event("deploy", Bytes.ofText("yesterday"), DAY + 8_000, EventId.NONE),
        515);
    assertEquals(List.of(), heard);
    tell(peer, later + 1_000, new Event("deploy", Bytes.ofText("since"), 5_000, EventId.NONE), 516);
    assertEquals(List.of("since"), heard);
  }

  /** A joining peer must be told the true age of an event. */
  @Test
  void settingTheClockForwardDoesNotAgeAnEvent() {
    Peer peer = joined(false);
    peer.serf().event(1_000, "deploy", Bytes.ofText("mine"), false, _ -> {}, out);
    peer.clockSet(3_000 + DAY, DAY, out);
    answers.clear();
    tell(peer, 3_000 + DAY, 514);
    PushPull answer = (PushPull) answers.get(0);
    SerfPushPull told = (SerfPushPull) serf.decode(answer.userState()).orElseThrow();
    Slot last = told.events().get(told.events().size() - 1);
    assertEquals(Bytes.ofText("mine"), last.events().get(0).payload());
    assertEquals(2_000, last.events().get(0).ageMillis());
  }

  @Test
  void gossipedEventsAreNewAndMissedOnesArriveWithALaterExchange() {
    Peer peer = joined(false);
    UserEvent event = new UserEvent(515, "deploy", Bytes.ofText("gossiped"), false);
    UserMessage message = new UserMessage(serf.encode(event));
    peer.received(2_000, new Origin(AGENT, 100), message, out);
    peer.received(2_000, new Origin(AGENT, 100), message, out);
    tell(peer, 90_000, 516);
    assertEquals(List.of("gossiped", "at 516"), heard);
  }

  /** The exchange is with a member that this peer knows, and has overtaken a burst. */
  @Test
  void aNewMemberThatLagsBehindStillReceivesTheEventsOfPeers() {
    Peer peer = joined(false);
    tell(peer, 2_000, 2_000);
    UserEvent event =
        new UserEvent(515, "deploy", Bytes.ofText("burst"), false, new EventId(7, 515, 1));
    peer.received(2_010, new Origin(AGENT, 100), new UserMessage(serf.encode(event)), out);
    assertEquals(List.of("burst"), heard);
  }

  @Test
  void requestedOldEventsArriveInOrder() {
    joined(true);
    assertEquals(List.of("at 512", "at 513", "at 514"), heard);
  }
}
