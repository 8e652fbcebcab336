package io.gossip.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.Origin;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDigest;
import io.gossip.core.protocol.Identity;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
  private static final long START = 1_700_000_000_000L;
  private static final MemberAddress OTHER = MemberAddress.parse("127.0.0.1:7947");

  private final Peer peer = TestPeer.alone();
  private final List<Long> changes = new ArrayList<>();
  private final List<Long> introductions = new ArrayList<>();
  private long now = START;

  private final PeerEffects out =
      new SilentEffects() {
        @Override
        public void sendPacket(MemberAddress to, List<Encoded> messages, boolean checksummed) {
          for (Encoded sent : messages) {
            if (sent.message() instanceof StateDelta) {
              changes.add(now - START);
            } else if (sent.message() instanceof Alive) {
              introductions.add(now - START);
            }
          }
        }
      };

  @BeforeEach
  void awaitAChange() {
    Identity own = peer.identity();
    Identity other = new Identity("other", OTHER, own.meta(), own.versions());
    peer.startAmong(now, List.of(own, other), out);
    peer.state().set(now, "key", Bytes.ofText("1"), 0, "", out);
    peer.state().confirm(now, peer.state().version(), 20_000, out);
  }

  private void runUntil(long millis) {
    while (now < START + millis) {
      now += 50;
      peer.woken(now, new StateWakeup.ConfirmationsDue(), out);
    }
  }

  private void respondWithoutTheChange() {
    var known = new StateDigest.Known(peer.identity().name(), StateVersion.ZERO);
    peer.received(now, new Origin(OTHER, 100), new StateDigest(List.of(known)), out);
  }

  @Test
  void aSilentMemberIsSentAChangeLessAndLessOften() {
    runUntil(20_000);

    // With 30% loss, every second attempt fails, and 28 in a row do less than once in 100 million.
    assertTrue(changes.stream().filter(time -> time < 5_000).count() >= 28, changes.toString());
    assertEquals(10, changes.stream().filter(time -> time >= 10_000).count(), changes.toString());
  }

  @Test
  void aResponseEndsTheBackoff() {
    runUntil(10_000);
    changes.clear();

    respondWithoutTheChange();
    runUntil(10_150);

    assertEquals(List.of(10_050L, 10_100L, 10_150L), changes);
  }

  @Test
  void theOwnerIntroducesItselfUntilTheMemberResponds() {
    runUntil(100);
    respondWithoutTheChange();
    runUntil(500);

    assertEquals(List.of(0L, 50L, 100L), introductions);
  }
}
