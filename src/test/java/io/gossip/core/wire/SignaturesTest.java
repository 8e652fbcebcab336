package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Signature.Sense;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateSignature;
import io.gossip.core.message.ViewMessage;
import io.gossip.core.message.serf.LeaveIntent;
import io.gossip.core.message.serf.Query;
import io.gossip.core.message.serf.QueryResponse;
import io.gossip.core.message.serf.SerfMessage;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateVersion;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signatures are those of RFC 8032, and travel with each message that may have one. */
class SignaturesTest {
  private static final MemberAddress ADDRESS = MemberAddress.parse("10.0.0.1:7946");
  private static final Ed25519 SIGNER = Ed25519.of(Ed25519.generate());
  private static final Signature LEFT = Signature.gone(SIGNER, Sense.LEFT, "a", 7);

  /** Two vectors of RFC 8032, section 7.1. */
  @ParameterizedTest
  @CsvSource({
    "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60,"
        + "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a,'',"
        + "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e065224901555"
        + "fb8821590a33bacc61e39701cf9b46bd25bf5f0595bbe24655141438e7a100b",
    "4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb,"
        + "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c,72,"
        + "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
        + "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"
  })
  void matchesTheEd25519TestVectors(String secret, String key, String text, String signature) {
    Ed25519 signer = Ed25519.of(Bytes.ofHex(secret + key));
    byte[] message = Bytes.ofHex(text).toArray();
    Bytes signed = signer.sign(message);
    assertEquals(Bytes.ofHex(signature), signed);
    assertTrue(SIGNER.signed(signer.key(), message, signed));
    assertFalse(SIGNER.signed(SIGNER.key(), message, signed), "another's key");
    assertFalse(SIGNER.signed(signer.key(), new byte[] {1}, signed), "another text");
    assertFalse(SIGNER.signed(Bytes.wrap(new byte[5]), message, signed), "no key");
    assertFalse(SIGNER.signed(signer.key(), message, Bytes.EMPTY), "no signature");
  }

  @Test
  void mismatchedHalvesOfKeyPairsAreRejected() {
    Bytes other = Ed25519.generate();
    byte[] mixed = Ed25519.generate().toArray();
    other.slice(32, 32).copyTo(mixed, 32);
    assertThrows(IllegalArgumentException.class, () -> Ed25519.of(Bytes.wrap(mixed)));
  }

  @Test
  void accompaniesLeavesAndKeyOperations() throws DecodeException {
    Dead dead = new Dead(7, "a", "a", Announcement.of(LEFT));
    byte[] bytes = new MessageCodec().encode(dead).bytes();
    assertEquals(dead, MessageReader.read(bytes, 0, bytes.length));
    Query query =
        new Query(
            3, 4, ADDRESS, "a", List.of(), 0, 0, 5, "_serf_list-keys", Bytes.EMPTY, Signature.NONE);
    for (SerfMessage message :
        List.of(
            new LeaveIntent(5, "a", false, LEFT),
            query.signed(Signature.word(SIGNER, "a", query.words())),
            new QueryResponse(3, 4, "a", 0, Bytes.EMPTY, LEFT))) {
      SerfCodec codec = new SerfCodec();
      assertEquals(message, codec.read(codec.encode(message)));
    }
  }

  /** At the end of the message, which peers of the first release ignore. */
  @Test
  void accompaniesTheSigningMembersOfARepair() throws DecodeException {
    Bytes versions = Bytes.ofHex("010502020505");
    NodeState plain = new NodeState("b", ADDRESS, Bytes.EMPTY, 1, 0, versions, Announcement.PLAIN);
    NodeState signed =
        new NodeState("a", ADDRESS, Bytes.EMPTY, 7, 3, versions, Announcement.of(LEFT));
    byte[] without = bytes(List.of(plain, plain));
    byte[] with = bytes(List.of(plain, signed));
    ViewMessage.Entries read =
        (ViewMessage.Entries)
            ViewCodec.read(RepairWriter.VIEW_ENTRIES, new VarReader(with, 0, with.length));
    assertEquals(List.of(plain, signed), read.nodes());
    assertTrue(with.length - without.length < 120, "adds " + (with.length - without.length));
  }

  /** At the end too, so the rest is read as if it were unsigned. */
  @Test
  void accompaniesAStateChange() throws DecodeException {
    StateVersion version = new StateVersion(5, 3);
    OfOwner plain = new OfOwner("b", StateVersion.ZERO, StateVersion.ZERO, version, 0, List.of());
    Bytes digest = Bytes.wrap(new byte[32]);
    StateSignature by =
        new StateSignature(digest, Bytes.EMPTY, List.of(digest), SIGNER.sign(new byte[0]));
    StateDelta signed = new StateDelta(List.of(plain, plain.signed(by)), List.of(), true);
    byte[] with = new MessageCodec().encode(signed).bytes();
    byte[] without =
        new MessageCodec().encode(new StateDelta(List.of(plain, plain), List.of(), true)).bytes();
    assertEquals(signed, MessageReader.read(with, 0, with.length));
    int head = 1 + RepairReader.HEADER;
    assertArrayEquals(
        Arrays.copyOfRange(without, head, without.length),
        Arrays.copyOfRange(with, head, without.length));
    int more = with.length - without.length;
    assertTrue(more <= 32 + 32 + 64 + 8, "adds " + more);
  }

  private static byte[] bytes(List<NodeState> nodes) {
    MsgpackWriter out = new MsgpackWriter(64);
    ViewCodec.write(
        new ViewMessage.Entries("a", 1, 2, List.of(), nodes, Bytes.EMPTY), new VarWriter(out));
    return out.toArray();
  }
}
