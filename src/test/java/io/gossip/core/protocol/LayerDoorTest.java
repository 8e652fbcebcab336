package io.gossip.core.protocol;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.LEFT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Ping;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.UserMessage;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.ViewDigest;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateVersion;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the upper layer can see of the members, and what it can request. */
class LayerDoorTest {
  private static final MemberAddress NOWHERE = MemberAddress.parse("10.9.9.9:7946");

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final LayerDoor door = peer.layerDoor();
  private Entry ours;
  private Entry plain;

  @BeforeEach
  void group() {
    peer.core.members().layered();
    ours = peer.ours("ours", 1);
    plain = peer.add("plain", Fixture.SECOND, ALIVE, 1, Bytes.EMPTY);
  }

  @Test
  void reportsTheKindStateAndAddressOfMembers() {
    assertEquals("ours", door.nameAt(ours.address()));
    assertNull(door.nameAt(NOWHERE));
    assertTrue(door.memberAt(plain.address()));
    assertFalse(door.memberAt(NOWHERE));
    assertTrue(door.ours("ours") && door.announced("ours") && door.present("ours"));
    assertFalse(door.ours("plain") || door.announced("plain") || door.ours("nobody"));
    assertEquals(List.of(plain.address()), door.strangers());
    assertEquals(3, door.present());
    assertEquals(ALIVE, door.state("plain"));
    peer.core.members().become(plain, DEAD, peer.now);
    assertEquals(List.of(), door.strangers());
    assertFalse(door.present("plain"));
    assertEquals(DEAD, door.state("plain"));
    assertNull(door.state("nobody"));
    assertEquals("ours", door.pick(peer.now, 5, any -> true).get(0).name());
    assertEquals(1, door.pick(peer.now, 5, any -> true).size(), "neither the dead nor ourselves");
    Set<String> shown = new TreeSet<>();
    door.forEachShown((name, state, time) -> shown.add(name + " " + state.text() + " " + time));
    assertEquals(Set.of("ours alive 0", "plain failed 0", "self alive 0"), shown);
  }

  @Test
  void storesALayerTimeWithEachMember() {
    door.layerTime("ours", 7);
    door.layerTime("nobody", 7);
    assertEquals(7, door.layerTime("ours"));
    assertEquals(0, door.layerTime("plain"));
    assertEquals(0, door.layerTime("nobody"));
  }

  /** Two peers whose upper layers disagree about a member find that out from their digests. */
  @Test
  void theLayersStateIsPartOfTheDigest() {
    ViewDigest digest = peer.core.members().digest();
    final long view = digest.view();
    door.mark("ours", 40);
    door.mark("plain", 2);
    assertEquals(42, digest.layer());
    door.mark("ours", 50);
    assertEquals(52, digest.layer());
    assertEquals(view, digest.view());
    peer.core.members().become(ours, DEAD, peer.now);
    assertEquals(2, digest.layer(), "the dead count nothing");
  }

  @Test
  void aForcedLeaveMarksAMemberAsLeftAndMayPruneIt() {
    door.prune(peer.now, "plain", out);
    assertTrue(door.shows("plain"), "it is there");
    peer.core.members().become(plain, DEAD, peer.now);
    assertEquals(LEFT, door.left(peer.now, "plain").state());
    door.prune(peer.now, "plain", out);
    assertFalse(door.shows("plain"));
    assertEquals(MemberEventType.REAP, out.changes.get(0).type());
    assertEquals(2, peer.core.members().known());
    door.prune(peer.now, "plain", out);
    door.prune(peer.now, "nobody", out);
    assertEquals(1, out.changes.size());
  }

  @Test
  void aMessageThatExceedsAPacketIsNotGossiped() {
    String room = "x".repeat(door.room() + 1);
    assertFalse(door.broadcast(Lane.EVENT, Bytes.ofText(room)));
    assertFalse(door.broadcastLeave("plain", Bytes.ofText(room)));
    assertFalse(door.broadcast(new Notice(1, "n", true, Bytes.ofText(room), "")));
    assertTrue(peer.core.lanes().isEmpty());
    assertTrue(door.broadcast(Lane.EVENT, Bytes.ofText("x")));
    assertTrue(door.broadcastLeave("plain", Bytes.ofText("x")));
    assertTrue(door.broadcast(new Notice(1, "n", true, Bytes.EMPTY, "")));
    assertEquals(3, peer.core.lanes().size());
    door.clear(Lane.EVENT);
    assertEquals(2, peer.core.lanes().size());
  }

  @Test
  void aNoticeIsQueuedOnlyForVertxGossipPeers() {
    peer.core.members().announced(ours, false);
    assertTrue(door.broadcast(new Notice(1, "n", true, Bytes.EMPTY, "")));
    assertTrue(peer.core.lanes().isEmpty(), "nobody is there who would understand it");
  }

  @Test
  void aMessageIsSentAsADatagramOrElseOverAStream() {
    UserMessage small = new UserMessage(Bytes.ofText("x"));
    UserMessage large = new UserMessage(Bytes.ofText("x".repeat(2_000)));
    door.tell(plain.address(), small, out);
    assertEquals(List.of(), out.packets, "not for strangers");
    door.tell(ours.address(), small, out);
    assertEquals(small, out.packets.get(0).first(UserMessage.class));
    door.tell(ours.address(), large, out);
    assertEquals(large, out.streams.get(0).request());
    door.send(plain.address(), Bytes.ofText("y"), out);
    assertEquals(plain.address(), out.packets.get(1).to());
    door.sendOverStream(plain.address(), Bytes.ofText("y"), out);
    assertEquals(plain.address(), out.streams.get(1).to());
  }

  @Test
  void anUnconfirmedPeerIsPinged() {
    assertTrue(door.met(ours.address(), out));
    assertFalse(door.met(NOWHERE, out));
    assertEquals(List.of(), out.packets);
    assertFalse(door.met(plain.address(), out));
    assertEquals("plain", out.packets.get(0).first(Ping.class).node());
  }

  @Test
  void anUnconfirmedSuspicionLastsSixTimesTheMinimum() {
    assertEquals(24_000, door.suspicionMaxMillis());
  }

  private static StateDelta change(String owner, long counter) {
    StateVersion to = new StateVersion(1, counter);
    StateVersion none = new StateVersion(0, 0);
    return StateDelta.of(new StateDelta.OfOwner(owner, none, none, to, 0, List.of()));
  }

  @Test
  void aNewerStateChangeReplacesTheOlder() {
    assertTrue(door.broadcast("a", change("a", 1)));
    assertTrue(door.broadcast("a", change("a", 2)));
    assertTrue(door.broadcast("b", change("b", 1)));
    assertEquals(2, peer.core.lanes().queue(Lane.NOTICE).size());
    assertTrue(peer.core.rumours().anyFresh(), "it leaves at once");
    StateDelta nothing = new StateDelta(List.of(), List.of(), false);
    assertTrue(door.broadcast("c", nothing));
    assertEquals(1, peer.core.lanes().queue(Lane.STATE).size(), "what has no number waits");
    assertFalse(door.broadcast("d", change("x".repeat(door.room()), 1)));
    door.clear(Lane.NOTICE);
    peer.core.members().announced(ours, false);
    assertTrue(door.broadcast("a", change("a", 3)));
    assertTrue(peer.core.lanes().isEmpty(Lane.NOTICE), "nobody is there who would take it");
  }

  @Test
  void aMessageThatExactlyFillsAPacketIsGossiped() {
    int frame = door.size(new UserMessage(Bytes.EMPTY));
    int each = door.size(new UserMessage(Bytes.ofText("x"))) - frame;
    Bytes fits = Bytes.ofText("x".repeat((door.room() - frame) / each));
    assertEquals(door.room(), door.size(new UserMessage(fits)));
    assertTrue(door.broadcast(Lane.EVENT, fits));
    assertTrue(door.broadcastLeave("plain", fits));
    door.send(plain.address(), fits, out);
    door.sendAnyway(plain.address(), new UserMessage(fits), out);
    assertEquals(2, out.packets.size());
  }

  @Test
  void theLocalAliveMessageIsFollowedByAPing() {
    long seqNo = door.tellOwnClaim("plain", out);
    RecordedEffects.Packet told = out.packets.get(0);
    assertEquals(plain.address(), told.to());
    assertEquals("self", told.first(Alive.class).node());
    assertEquals(seqNo, told.first(Ping.class).seqNo());
    assertEquals(0, door.tellOwnClaim("nobody", out));
    assertEquals(1, out.packets.size());
  }

  @Test
  void reportsTheLocalMemberAndWhetherItHasJoined() {
    peer.core.now(peer.now);
    assertEquals("self", door.self());
    assertEquals(Fixture.OWN, door.selfAddress());
    assertEquals(peer.now, door.now());
    assertFalse(door.seeking());
    peer.rules.rejoiner().remember("old", NOWHERE);
    assertTrue(door.seeking(), "it knows where a group may be");
    assertTrue(door.accompanied());
    peer.core.members().become(ours, DEAD, peer.now);
    peer.core.members().become(plain, DEAD, peer.now);
    assertFalse(door.accompanied());
    peer.rules.rejoiner().join(NOWHERE, out);
    assertTrue(door.accompanied(), "a group may just be taking us in");
  }

  @Test
  void listsOnlyVisibleMembers() {
    peer.core.members().show(plain, false);
    assertNull(door.member(peer.now, "plain"));
    assertNull(door.member(peer.now, "nobody"));
    assertEquals(ours.address(), door.member(peer.now, "ours").address());
    Set<String> names = new TreeSet<>();
    door.members(peer.now).forEach(record -> names.add(record.name()));
    assertEquals(Set.of("ours", "self"), names);
  }

  @Test
  void aMemberWithALeaveIntentIsShownAsLeaving() {
    door.leaving("ours", true);
    door.leaving("nobody", true);
    assertEquals(MemberState.LEAVING, door.state("ours"));
    door.leaving("ours", false);
    assertEquals(ALIVE, door.state("ours"));
  }

  @Test
  void anotherOwnerOfTheLocalNameIsPinged() {
    door.pingRival(NOWHERE, out);
    assertEquals(NOWHERE, out.packets.get(0).to());
    assertEquals("self", out.packets.get(0).first(Ping.class).node());
  }

  @Test
  void aResponseArrivesWithTheTokenOfItsRequest() {
    StateDelta question = change("a", 1);
    long token = door.ask(ours.address(), question, out);
    assertEquals(new RecordedEffects.Stream(token, ours.address(), question), out.streams.get(0));
  }

  @Test
  void messagesFromATreeBroadcastAreRecognized() {
    assertFalse(door.passing());
    Encoded rumour = Fixture.ENCODER.encode(new Notice(1, "n", true, Bytes.EMPTY, ""));
    peer.core.rumours().pass(peer.now, rumour, () -> assertTrue(door.passing()));
    assertFalse(door.passing());
  }
}
