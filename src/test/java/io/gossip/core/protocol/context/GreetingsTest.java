package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GreetingsTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Contacts contacts = peer.rules.contacts();
  private final Entry member = peer.add("a", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);

  private boolean ack(Ping ping) {
    return contacts.acked(new Ack(ping.seqNo(), Bytes.NIL, Announcement.PLAIN));
  }

  private static Notice notice(int id) {
    return new Notice(id, "self", false, Bytes.EMPTY, "");
  }

  @Test
  void anAckConfirmsThePeerAndLaterMessagesAreSentDirectly() {
    assertTrue(contacts.tell(member, notice(1), out));
    assertTrue(ack(out.packets.get(0).first(Ping.class)));
    assertTrue(contacts.takeMet());
    assertFalse(contacts.takeMet());
    assertFalse(contacts.takeEstranged());
    assertTrue(contacts.tell(member, notice(2), out));
    assertEquals(notice(2), out.packets.get(1).first(Notice.class));
  }

  @ParameterizedTest
  @CsvSource({"30000, true", "30001, false"})
  void anAckIsAwaitedForThirtySeconds(long delay, boolean awaited) {
    peer.core.now(peer.now);
    Ping ping = contacts.ping(member, Announcement.PLAIN);
    peer.core.now(peer.now + delay);
    contacts.heard(member, false);
    assertEquals(awaited, ack(ping));
  }

  @Test
  void onlyTheLatest1024PingsAreAwaited() {
    List<Ping> pings =
        IntStream.range(0, 1_025).mapToObj(i -> contacts.ping(member, Announcement.PLAIN)).toList();
    assertFalse(ack(pings.get(0)));
    assertTrue(ack(pings.get(1)));
  }

  @Test
  void theLatest64MessagesWaitUntilThePeerIsConfirmed() {
    peer.core.members().saidOurs(member);
    List<Notice> notices = IntStream.range(0, 65).mapToObj(GreetingsTest::notice).toList();
    notices.forEach(notice -> contacts.keep(member, notice));
    contacts.release(peer.rules.streams(), out);
    assertEquals(List.of(), out.streams);
    contacts.heard(member, true);
    contacts.release(peer.rules.streams(), out);
    assertEquals(
        notices.subList(1, 65), out.streams.stream().map(RecordedEffects.Stream::request).toList());
  }
}
