package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.core.message.UserMessage;
import io.gossip.member.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class LinkFramesTest {
  private static final List<Bytes> MESSAGES = List.of(Bytes.ofText("secret"), Bytes.ofText("x"));
  private static final WireOptions ENCRYPTED = keyed("0123456789abcdef");

  private final LinkHandshake sender = LinkHandshake.start(ENCRYPTED, "a", "b");
  private final byte[] challenge = LinkHandshake.challenge();

  private static WireOptions keyed(String key) {
    return WireOptions.PLAIN.withKeyring(Keyring.of(List.of(Bytes.ofText(key))));
  }

  private LinkFrames receiver(byte[] response) throws DecodeException {
    return Objects.requireNonNull(LinkHandshake.received(ENCRYPTED, sender.hello()))
        .complete(response);
  }

  private static void assertDropped(DropReason reason, Executable decoding) {
    assertEquals(reason, assertThrows(DecodeException.class, decoding).reason());
  }

  @Test
  void aPlainFrameHasTheDocumentedLayout() {
    assertEquals(
        "0000000f" + "00000006736563726574" + "0000000178",
        Bytes.wrap(new LinkFrames(null).encode(MESSAGES)).hex());
  }

  @Test
  void laterChunksDoNotOverwriteEarlierMessages() throws Exception {
    List<Bytes> sent = new ArrayList<>();
    StringBuilder hex = new StringBuilder();
    for (int i = 0; i < 8; i++) {
      sent.add(Bytes.ofText(String.valueOf(i).repeat(20 - 2 * i)));
      hex.append(Bytes.wrap(new LinkFrames(null).encode(List.of(sent.get(i)))).hex());
    }
    Bytes stream = Bytes.ofHex(hex.toString());

    for (int size = 1; size <= stream.length(); size++) {
      LinkFrames in = new LinkFrames(null);
      List<Bytes> decoded = new ArrayList<>();
      for (int at = 0; at < stream.length(); at += size) {
        decoded.addAll(in.decode(stream.slice(at, Math.min(size, stream.length() - at)).toArray()));
      }
      assertEquals(sent, decoded);
    }
  }

  @Test
  void encryptedFramesArriveInChunksOfAnySize() throws Exception {
    LinkFrames out = sender.complete(challenge);
    Bytes stream =
        Bytes.ofHex(
            Bytes.wrap(out.encode(MESSAGES)).hex() + Bytes.wrap(out.encode(MESSAGES)).hex());
    assertFalse(stream.hex().contains(MESSAGES.get(0).hex()));

    for (int size = 1; size <= stream.length(); size++) {
      LinkFrames in = receiver(challenge);
      List<Bytes> decoded = new ArrayList<>();
      for (int at = 0; at < stream.length(); at += size) {
        decoded.addAll(in.decode(stream.slice(at, Math.min(size, stream.length() - at)).toArray()));
      }
      assertEquals(
          List.of(MESSAGES, MESSAGES), List.of(decoded.subList(0, 2), decoded.subList(2, 4)));
      assertEquals(0, in.buffered());
    }
  }

  @Test
  void refusesReplayedAndAlteredFrames() throws Exception {
    byte[] frame = sender.complete(challenge).encode(MESSAGES);
    LinkFrames in = receiver(challenge);
    assertEquals(MESSAGES, in.decode(frame));

    assertDropped(DropReason.WRONG_KEY, () -> in.decode(frame));
    assertDropped(DropReason.WRONG_KEY, () -> receiver(LinkHandshake.challenge()).decode(frame));
    frame[9] ^= 1;
    assertDropped(DropReason.WRONG_KEY, () -> receiver(challenge).decode(frame));
  }

  @Test
  void refusesInvalidLengths() {
    assertDropped(DropReason.TOO_LARGE, () -> plain("00100001"));
    assertDropped(DropReason.TRUNCATED, () -> plain("00000000"));
    assertDropped(DropReason.TRUNCATED, () -> plain("000000050000000200"));
    assertDropped(DropReason.TRUNCATED, () -> plain("00000004ffffffff"));
    assertDropped(DropReason.TRUNCATED, () -> receiver(challenge).decode(new byte[4]));
  }

  private static void plain(String hex) throws DecodeException {
    new LinkFrames(null).decode(Bytes.ofHex(hex).toArray());
  }

  @Test
  void refusesAHelloWithoutAClusterKey() {
    LinkHandshake plain = LinkHandshake.start(WireOptions.PLAIN, "a", "b");

    assertDropped(DropReason.NOT_ENCRYPTED, () -> LinkHandshake.received(ENCRYPTED, plain.hello()));
    assertDropped(
        DropReason.WRONG_KEY,
        () -> LinkHandshake.received(keyed("fedcba9876543210"), sender.hello()));
  }

  @Test
  void refusesATruncatedHelloAndIgnoresOtherMessages() throws Exception {
    Bytes hello = ((UserMessage) sender.hello()).payload();
    for (int length = 0; length < hello.length(); length++) {
      UserMessage part = new UserMessage(hello.slice(0, length));
      if (length < 8) {
        assertNull(LinkHandshake.received(ENCRYPTED, part));
      } else {
        assertDropped(DropReason.TRUNCATED, () -> LinkHandshake.received(ENCRYPTED, part));
      }
    }
  }
}
