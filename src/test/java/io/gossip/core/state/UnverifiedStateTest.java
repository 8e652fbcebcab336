package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateSignature;
import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** State that arrives before its owner's key is known, or in the receiver's own name. */
class UnverifiedStateTest {
  private final Group group = new Group();
  private States receiver;
  private OfOwner genuine;

  @BeforeEach
  void start() {
    group.signed.add("a");
    group.start("a");
    receiver = group.start("b");
    genuine = group.set("a", "k", "true");
  }

  private OfOwner altered() {
    return genuine.with(List.of(new Item("k", Bytes.ofText("false"), genuine.to(), 0, "")));
  }

  private void learnTheKey() {
    group.signed.add("b");
    receiver.present("a");
  }

  @Test
  void genuineStateIsVerifiedOnceAndKept() {
    group.hear(receiver, genuine);

    learnTheKey();
    receiver.present("a");

    assertEquals(genuine.to(), receiver.known("a"));
    assertEquals(1, group.checks);
  }

  @Test
  void unsignedStateIsFetchedAgainOnceTheKeyIsKnown() {
    group.hear(receiver, altered().signed(StateSignature.NONE));
    assertEquals(genuine.to(), receiver.known("a"));

    learnTheKey();

    assertEquals(StateVersion.ZERO, receiver.known("a"));
    group.repair("b", "a");
    assertEquals(Map.of("a/k", "true"), group.shown("b"));
  }

  @Test
  void stateThatContradictsItsSignatureIsFetchedAgainWithoutTheKey() {
    group.hear(receiver, altered());

    assertEquals(StateVersion.ZERO, receiver.known("a"));
    group.repair("b", "a");
    assertEquals(Map.of("a/k", "true"), group.shown("b"));
  }

  @Test
  void anOwnerTellsAForgeryFromAChangeOfItsEarlierRun() {
    States restarted = group.start("a");

    assertFalse(restarted.forged(genuine));
    assertTrue(restarted.forged(altered()));
    assertFalse(receiver.forged(altered()));
  }

  @Test
  void anOwnerSupersedesAChangeOfItsEarlierRunAndKeepsItsOwnExpiry() {
    group.now -= 1_000;
    States restarted = group.start("a");
    restarted.set(group.now, "brief", Bytes.ofText("1"), 500, "");

    assertFalse(restarted.received(group.now, genuine));

    assertTrue(restarted.known("a").after(genuine.to()));
    group.pass(501);
    assertEquals(Map.of(), group.seen.get("a"));
  }
}
