package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.core.wire.Keyring;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both ends of links on real sockets. Time passes only when a test calls {@code tick}. */
class LinksTest extends LinkFixture {
  private static final Bytes OLD_KEY = Bytes.ofText("0123456789abcdef");
  private static final Bytes NEW_KEY = Bytes.ofText("fedcba9876543210");
  private static final Bytes SMALL = Bytes.ofText("small");
  private static final Bytes LARGE = Bytes.wrap(new byte[512 * 1024]);

  private final Keyring senderKeys = Keyring.of(List.of(OLD_KEY));
  private final Keyring receiverKeys = Keyring.of(List.of(OLD_KEY));
  private final List<Bytes> received = new ArrayList<>();
  private OutboundLinks out = sender("blue");
  private final InboundLinks in =
      new InboundLinks(
          vertx,
          LinkKind.MESSAGES,
          "b",
          wire("blue", receiverKeys),
          counters,
          (from, message) -> received.add(from.equals("a") ? message : Bytes.EMPTY),
          NEVER);
  private MemberAddress address;

  private static WireOptions wire(String label, Keyring keys) {
    return WireOptions.PLAIN.withLabel(label).withKeyring(keys);
  }

  private OutboundLinks sender(String label) {
    return new OutboundLinks(loop, "a", wire(label, senderKeys), counters, NEVER);
  }

  @BeforeEach
  void start() {
    responder = token -> received.add(Bytes.ofText("an ordinary request"));
    address = listen(streams(wire("blue", receiverKeys), in));
  }

  @Test
  void writesTheMessagesOfOneTurnAsOneFrame() {
    open(SMALL);
    List<Bytes> messages = IntStream.range(0, 100).mapToObj(i -> Bytes.ofText("m" + i)).toList();

    assertTrue(on(() -> messages.stream().allMatch(this::send)));

    until(() -> received.equals(messages));
    assertEquals(2, count("links.frames.out"));
    assertEquals(1, on(accepted::size));
  }

  @Test
  @Slow
  void aBlockedBulkTransferIsBoundedAndDoesNotDelaySmallMessages() {
    open(LARGE);
    open(SMALL);
    on(() -> accepted.get(0).pause());

    long taken = on(() -> IntStream.range(0, 400).filter(i -> send(LARGE)).count());

    assertTrue(taken > 0 && taken * LARGE.length() < 2 * OutboundLinks.MAX_UNWRITTEN_BYTES);
    assertTrue(on(() -> send(SMALL)));
    until(() -> received.equals(List.of(SMALL)));
  }

  @Test
  void aSilentLinkIsBypassedAndThenReopened() {
    open(SMALL);
    tick(OutboundLinks.STALLED_TICKS - 1);
    assertTrue(on(() -> send(SMALL)));
    tick(1);
    assertFalse(on(() -> send(SMALL)));

    tick(OutboundLinks.FAILED_TICKS - OutboundLinks.STALLED_TICKS);
    open(SMALL);

    assertEquals(1, count("links.timeout"));
    assertEquals(2, count("links.opened"));
  }

  @Test
  void anAcknowledgementEndsAStall() {
    open(SMALL);
    tick(OutboundLinks.STALLED_TICKS);
    assertFalse(on(() -> send(SMALL)));

    on(in::tick);
    open(SMALL);

    assertEquals(1, count("links.opened"));
  }

  @Test
  void followsAKeyRotation() {
    open(SMALL);
    run(() -> List.of(senderKeys, receiverKeys).forEach(keys -> keys.add(NEW_KEY)));
    run(() -> List.of(senderKeys, receiverKeys).forEach(keys -> keys.use(NEW_KEY)));
    run(() -> List.of(senderKeys, receiverKeys).forEach(keys -> keys.remove(OLD_KEY)));

    open(SMALL);

    assertEquals(2, count("links.opened"));
    assertEquals(0, count("links.broken"));
  }

  @Test
  void aRemovedKeyEndsItsLinks() {
    open(SMALL);
    run(
        () -> {
          receiverKeys.add(NEW_KEY);
          receiverKeys.use(NEW_KEY);
          receiverKeys.remove(OLD_KEY);
        });

    assertTrue(on(() -> send(SMALL)));

    until(() -> counters.get("links.broken") == 1);
    tick(OutboundLinks.RECONNECT_TICKS);
    assertRefused("b");
  }

  @Test
  void refusesAnotherLabel() {
    out = sender("green");

    assertRefused("b");
  }

  @Test
  void refusesALinkForAnotherMemberAndDelaysTheNextAttempt() {
    assertRefused("c");
    tick(OutboundLinks.RECONNECT_TICKS - 1);

    assertFalse(on(() -> out.send("c", address, SMALL)));

    open(SMALL);
    assertEquals(2, on(accepted::size));
  }

  @Test
  void aBrokenLinkIsReopenedAtOnceButNotRepeatedly() {
    List<String> lost = established();

    on(() -> accepted.get(0).close());
    until(() -> counters.get("links.opened") == 2);
    on(() -> accepted.get(1).close());
    until(() -> counters.get("links.broken") == 2);
    tick(OutboundLinks.RECONNECT_TICKS - 1);

    assertFalse(on(out::tick), "a link is left");
    assertEquals(List.of(), on(() -> List.copyOf(lost)));
  }

  @Test
  void aBrokenLinkThatCannotBeReopenedIsReportedLost() {
    List<String> lost = established();
    holdsConnections = true;

    on(() -> accepted.get(0).close());
    // Like a sidecar whose application has crashed, the port accepts and then closes.
    until(() -> accepted.size() == 2);
    on(() -> accepted.get(1).close());

    until(() -> lost.equals(List.of("b")));
    assertTrue(on(() -> out.failing("b")));
  }

  /** Opens a link and lets it age. Returns the members that are reported lost from then on. */
  private List<String> established() {
    List<String> lost = new ArrayList<>();
    run(() -> out.onLost(lost::add));
    open(SMALL);
    tick(OutboundLinks.RECONNECT_TICKS);
    return lost;
  }

  @Test
  void theReceiverClosesAnIdleLink() {
    open(SMALL);

    run(() -> IntStream.range(0, InboundLinks.IDLE_TICKS).forEach(i -> in.tick()));

    until(() -> counters.get("links.broken") == 1);
  }

  @Test
  @Slow
  void limitsTheLinksFromOneHost() {
    List<OutboundLinks> senders = new ArrayList<>();
    for (int i = 1; i <= LinkKind.MESSAGES.maxAcceptedPerHost; i++) {
      int opened = i;
      senders.add(sender("blue"));
      on(() -> senders.get(opened - 1).send("b", address, SMALL));
      until(() -> counters.get("links.opened") == opened);
    }

    assertRefused("b");
    run(() -> senders.forEach(OutboundLinks::close));
  }

  private void assertRefused(String member) {
    assertFalse(on(() -> out.send(member, address, SMALL)));
    until(() -> counters.get("links.refused") == 1);
    assertEquals(List.of(), on(() -> List.copyOf(received)));
  }

  /** Sends the message once its link is ready, and waits until it has arrived. */
  private void open(Bytes message) {
    until(() -> send(message));
    until(() -> counters.get("links.messages.in") == counters.get("links.messages.out"));
    until(() -> received.contains(message));
    run(received::clear);
  }

  private boolean send(Bytes message) {
    return out.send("b", address, message);
  }

  private void tick(int ticks) {
    run(() -> IntStream.range(0, ticks).forEach(i -> out.tick()));
  }
}
