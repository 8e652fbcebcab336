package io.gossip.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.Origin;
import io.gossip.core.message.UserMessage;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer forwards the broadcasts of memberlist members, which rely on that. */
class PassOnTest {
  private static final Bytes VERSIONS = Bytes.ofHex("010502000000");
  private static final Bytes SILENCE = Bytes.ofText("what only they can read");
  private static final MemberAddress OURS = MemberAddress.parse("127.0.0.1:8000");

  private final List<MemberAddress> told = new ArrayList<>();
  private final List<Bytes> delivered = new ArrayList<>();
  private long now = 1_000;

  private final PeerEffects out =
      new SilentEffects() {
        @Override
        public void sendPacket(MemberAddress to, List<Encoded> parts, boolean checksummed) {
          for (Encoded part : parts) {
            if (part.message() instanceof UserMessage message) {
              assertEquals(SILENCE, message.payload());
              told.add(to);
            }
          }
        }

        @Override
        public void deliver(MemberAddress from, String origin, String channel, Bytes payload) {
          delivered.add(payload);
        }
      };

  private final Peer peer = TestPeer.memberlist();

  private static MemberAddress theirs(int number) {
    return MemberAddress.parse("127.0.0.1:" + (9_000 + number));
  }

  @BeforeEach
  void startWithThreeMemberlistMembersAndOnePeer() {
    peer.start(now, out);
    for (int i = 0; i < 3; i++) {
      alive("theirs-" + i, theirs(i), Announcement.NONE);
    }
    alive("ours", OURS, Announcement.PLAIN);
  }

  private void alive(String name, MemberAddress address, Announcement announcement) {
    Alive alive = new Alive(1, name, address, Bytes.EMPTY, VERSIONS, announcement);
    peer.received(now, new Origin(address, 100), alive, out);
  }

  private void hear(int number) {
    peer.received(now, new Origin(theirs(number), 100), new UserMessage(SILENCE), out);
  }

  @Test
  void aMessageIsForwardedOnceToEveryOtherPeer() {
    hear(0);
    assertEquals(new TreeSet<>(List.of("127.0.0.1:9001", "127.0.0.1:9002")), names());
    assertEquals(2, told.size());
    hear(1);
    hear(0);
    assertEquals(2, told.size(), "no message goes around in circles");
    assertEquals(3, delivered.size(), "the application hears what comes, as ever");
  }

  @Test
  void aMessageThatExceedsAPacketIsNotForwarded() {
    UserMessage large = new UserMessage(Bytes.wrap(new byte[5_000]));
    peer.streamReceived(now, 1, theirs(0), large, out);
    assertEquals(1, delivered.size());
    assertEquals(0, told.size());
  }

  @Test
  void aMessageThatIsRepeatedMuchLaterIsForwardedAgain() {
    hear(0);
    now += 120_000;
    hear(0);
    assertEquals(4, told.size());
  }

  private Set<String> names() {
    Set<String> names = new TreeSet<>();
    told.forEach(address -> names.add(address.toString()));
    return names;
  }
}
