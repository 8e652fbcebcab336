package io.gossip.core.protocol.context;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Signature;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.RejectedKey;
import io.gossip.core.protocol.SwimDriver;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the upper layer's leave messages affect the key that protects a member's name. */
class LayerLeaveKeysTest {
  private final SwimDriver driver = new SwimDriver();
  private final LayerDoor door = driver.swim.door();
  private final FakeKey key = new FakeKey(2);

  @BeforeEach
  void start() {
    driver.swim.signing(new FakeKey(1), Map.of());
    driver.start();
    announce(key, FIRST, 1);
  }

  private void announce(FakeKey signer, MemberAddress at, long incarnation) {
    Signature signature =
        Signature.here(signer, "peer", at, Bytes.EMPTY, Fixture.PLAIN, incarnation, 0);
    driver.receive(
        new Alive(incarnation, "peer", at, Bytes.EMPTY, Fixture.PLAIN, Announcement.of(signature)));
  }

  @Test
  void onlyASignedLeaveFreesTheName() {
    assertFalse(door.parts("peer", Signature.NONE));
    assertTrue(door.needsSignature("peer"));
    assertTrue(door.parts("peer", Signature.gone(key, Signature.Sense.LEFT, "peer", 1)));
    assertFalse(door.needsSignature("peer"));
  }

  @Test
  void aForcedLeaveFreesTheNameOnlyAfterAFailure() {
    Signature forced = door.parting("peer");
    assertTrue(door.parts("peer", forced));
    assertTrue(door.needsSignature("peer"));
    driver.receive(new Dead(1, "peer", "self"));
    assertTrue(door.parts("peer", forced));
    assertFalse(door.needsSignature("peer"));
  }

  @Test
  void theLeaveOfAnUnknownMemberNeedsNoSignature() {
    assertEquals(Signature.NONE, door.parting("unknown"));
    assertTrue(door.parts("unknown", Signature.NONE));
  }

  @Test
  void aFailedMemberThatReturnsWithAnotherKeyIsReported() {
    driver.receive(new Dead(1, "peer", "self"));
    announce(new FakeKey(3), SECOND, 2);
    assertEquals(
        List.of(new RejectedKey("peer", SECOND, false, driver.now)), door.rejectedKeys(driver.now));
  }
}
