package io.gossip.core.state;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;

/**
 * The SHA-256 digests that owners sign in place of their state. Each text and value is prefixed
 * with its length, so that different states never have the same input.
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

  /** The digest of a change as its owner wrote it. */
  static Bytes ofChange(OfOwner change) {
    StateDigests digests = new StateDigests();
    digests.add(change.floor()).add(change.from());
    for (Item item : change.items()) {
      digests.add(item).add(item.ttlMillis());
    }
    return digests.done();
  }

  /** The digest of the keys without a TTL, in name order. */
  static Bytes ofKeys(Collection<Item> keys) {
    StateDigests digests = new StateDigests();
    keys.forEach(digests::add);
    return digests.done();
  }

  /** The digest of one key, without its remaining TTL. */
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
