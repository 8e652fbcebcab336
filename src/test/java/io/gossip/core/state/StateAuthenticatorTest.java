package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateDigest.Known;
import io.gossip.core.message.StateSignature;
import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Peers accept only the state that its owner has signed, whoever forwards it. */
class StateAuthenticatorTest {
  private final Group group = new Group();
  private States a;
  private States b;

  /** Peers a and b sign, c does not. */
  @BeforeEach
  void start() {
    group.signed.addAll(List.of("a", "b"));
    a = group.start("a");
    b = group.start("b");
    group.start("c");
  }

  /** A peer's copy of a's state, as it sends it to a peer that has none. */
  private OfOwner told(String by) {
    return group
        .peers
        .get(by)
        .give(group.now, List.of(new Known("a", StateVersion.ZERO)))
        .owners()
        .get(0);
  }

  private void assertRefused(OfOwner change) {
    assertEquals(Unfit.UNSIGNED, b.unfit(group.now, change));
    assertFalse(b.received(group.now, change));
  }

  private static OfOwner with(OfOwner change, String value) {
    return change.with(
        change.items().stream()
            .map(i -> new Item(i.key(), Bytes.ofText(value), i.version(), i.ttlMillis(), ""))
            .toList());
  }

  private static OfOwner from(OfOwner change, StateVersion from) {
    return new OfOwner(
        change.owner(),
        change.floor(),
        from,
        change.to(),
        change.absentMillis(),
        change.items(),
        change.signature());
  }

  @Test
  void aChangeIsAcceptedOnlyAsItWasSigned() {
    group.set("a", "k", "1");
    OfOwner change = group.set("a", "l", "2");
    assertRefused(with(change, "3"));
    assertRefused(change.signed(StateSignature.NONE));
    assertRefused(from(change, StateVersion.ZERO));
    assertRefused(change.with(List.of()));
    assertNull(b.unfit(group.now, change));
    assertTrue(b.received(group.now, change), "although what came before it is missing");
    assertEquals(Map.of("a/l", "2"), group.shown("b"));
  }

  @Test
  void aPeerThatDoesNotSignForwardsTheSignaturesOfOthers() {
    group.set("a", "k", "1");
    group.set("a", "l", "2");
    group.repair("c", "a");
    OfOwner all = told("c");
    assertRefused(with(all, "3"));
    assertRefused(all.with(all.items().subList(0, 1)));
    assertRefused(all.signed(StateSignature.NONE));
    group.repair("b", "c");
    assertEquals(Map.of("a/k", "1", "a/l", "2"), group.shown("b"));
  }

  /** The digest of a change must not be valid for both. */
  @Test
  void aSignatureOfOneStateProvesNoOther() {
    OfOwner change = group.set("a", "k", "1");
    StateSignature by = told("a").signature().ofKeys(change.signature().keys());
    assertRefused(with(change, "2").signed(by));
  }

  @Test
  void eachSignatureIsVerifiedOnce() {
    OfOwner change = group.set("a", "k", "1");
    group.hear(b, change);
    assertEquals(1, group.checks);
    group.hear(b, change);
    group.repair("b", "a");
    b.present("a");
    assertEquals(1, group.checks);
  }

  @Test
  void onlyExpiryAndTheOwnerRemoveAKeyWithATtl() {
    Bytes one = Bytes.ofText("1");
    a.set(group.now, "lease", one, 60_000, "");
    group.repair("b", "a");
    group.set("a", "k", "1");
    OfOwner all = told("a");
    List<Item> items = new ArrayList<>(all.items());
    items.removeIf(item -> item.key().equals("lease"));
    items.add(new Item("lease", Bytes.EMPTY, all.to(), 0, ""));
    items.add(new Item("other", one, all.to(), 60_000, ""));
    b.received(group.now, all.with(items));
    assertEquals(Map.of("a/k", "1", "a/lease", "1"), group.shown("b"));
    group.set("a", "k", "2");
    all = told("a");
    items = new ArrayList<>(all.items());
    items.removeIf(item -> item.key().equals("lease"));
    b.received(group.now, all.with(items));
    assertEquals(Map.of("a/k", "2", "a/lease", "1"), group.shown("b"), "left out");
    a.delete(group.now, "lease");
    group.repair("b", "a");
    assertEquals(Map.of("a/k", "2"), group.shown("b"));
  }

  @Test
  void aForgedDeleteDoesNotHideALaterValue() {
    group.set("a", "k", "1");
    OfOwner all = told("a");
    List<Item> items = new ArrayList<>(all.items());
    items.add(new Item("l", Bytes.EMPTY, new StateVersion(group.now + 1_000, 0), 0, ""));
    assertTrue(b.received(group.now, all.with(items)));
    group.hear(b, group.set("a", "l", "2"));
    assertEquals(Map.of("a/k", "1", "a/l", "2"), group.shown("b"));
  }

  /** Until the owner was known to sign, anyone could write in its name. */
  @Test
  void stateThatWasForgedBeforeTheKeyWasKnownIsReplaced() {
    group.signed.remove("a");
    OfOwner real = group.set("a", "k", "1");
    StateVersion later = new StateVersion(real.to().generation(), 99);
    Item forged = new Item("k", Bytes.ofText("2"), later, 0, "");
    b.received(group.now, new OfOwner("a", real.floor(), real.from(), later, 0, List.of(forged)));
    assertEquals(Map.of("a/k", "2"), group.shown("b"));
    group.signed.add("a");
    b.present("a");
    group.set("a", "l", "1");
    group.repair("b", "a");
    assertEquals(Map.of("a/k", "1", "a/l", "1"), group.shown("b"));
    assertEquals(group.shown("b"), group.seen.get("b"));
  }

  /** A peer that does not sign accepts the forgery, and forwards it. */
  @Test
  void forgeriesMadeFromSignedPartsDoNotPersist() {
    for (int seed = 0; seed < Integer.getInteger("seeds", 100); seed++) {
      Random random = new Random(seed);
      Forger forger = new Forger(random);
      Group some = new Group();
      some.forged = true;
      some.signed.addAll(List.of("a", "b"));
      List.of("a", "b", "c").forEach(some::start);
      for (int step = 0; step < 60; step++) {
        String key = "k" + random.nextInt(6);
        long ttlMillis = random.nextInt(3) == 0 ? 1 + random.nextInt(20_000) : 0;
        OfOwner change =
            some.peers.get("a").set(some.now, key, Bytes.ofText("" + step), ttlMillis, "");
        forger.hear(change);
        forger.hear(some.peers.get("a").since(some.now, change.from()));
        for (String to : List.of("b", "c")) {
          some.hear(some.peers.get(to), random.nextBoolean() ? change : forger.next());
          some.hear(some.peers.get(to), forger.next());
        }
        some.pass(random.nextInt(3_000));
      }
      some.pass(60_000);
      some.repairAll();
      assertEquals(some.shown("a"), some.shown("b"), "seed " + seed);
      assertEquals(some.shown("a"), some.seen.get("b"), "seed " + seed);
    }
  }
}
