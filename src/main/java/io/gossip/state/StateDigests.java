package io.gossip.state;

import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import io.gossip.message.StateDelta.Item;
import io.gossip.message.StateDelta.OfOwner;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;

/**
 * What owners sign in place of their state (SHA-256). Texts and values have their length in front,
 * so that no two states have one digest.
 */
final class StateDigests {
  private final MessageDigest digest;

  private StateDigests() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }

  /** Of a change as its owner has written it. */
  static Bytes ofChange(OfOwner change) {
    StateDigests digests = new StateDigests();
    digests.add(change.floor()).add(change.from());
    for (Item item : change.items()) {
      digests.add(item).add(item.ttlMillis());
    }
    return digests.done();
  }

  /** Of keys that have no end, by name. */
  static Bytes ofKeys(Collection<Item> keys) {
    StateDigests digests = new StateDigests();
    keys.forEach(digests::add);
    return digests.done();
  }

  /** Of one key, whatever it has left to live. */
  static Bytes ofKey(Item key) {
    return new StateDigests().add(key).done();
  }

  private StateDigests add(Item item) {
    return add(Bytes.ofText(item.key()))
        .add(item.version())
        .add(Bytes.ofText(item.channel()))
        .add(item.value());
  }

  private StateDigests add(StateVersion version) {
    return add(version.generation()).add(version.counter());
  }

  private StateDigests add(Bytes part) {
    add(part.length());
    digest.update(part.toArray());
    return this;
  }

  private StateDigests add(long number) {
    digest.update(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
    return this;
  }

  private Bytes done() {
    return Bytes.wrap(digest.digest());
  }
}
