package io.gossip.core.message;

import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * An owner's signature on its shared state, renewed with each change. It covers the change, which
 * is gossiped at once, and all keys, which peers can fetch later from any peer. On the wire,
 * whichever of the first two digests follows from the accompanying data is omitted.
 *
 * @param change the digest of the last change
 * @param keys the digest of all keys without a TTL
 * @param ending the digests of the keys with a TTL, which each peer expires by itself
 * @param value the owner's signature of {@link #words}
 */
public record StateSignature(Bytes change, Bytes keys, List<Bytes> ending, Bytes value) {
  /** Marks unsigned state. */
  public static final StateSignature NONE =
      new StateSignature(Bytes.EMPTY, Bytes.EMPTY, List.of(), Bytes.EMPTY);

  public StateSignature {
    ending = List.copyOf(ending);
  }

  /** Whether the state is unsigned. */
  public boolean missing() {
    return value.isEmpty();
  }

  /** Returns the signed parts for the state up to a version. */
  public List<Bytes> words(StateVersion version) {
    List<Bytes> words = new ArrayList<>(List.of(Bytes.ofText("state " + version), change, keys));
    words.addAll(ending);
    return words;
  }

  /** Returns a copy with another digest of the change. */
  public StateSignature ofChange(Bytes digest) {
    return new StateSignature(digest, keys, ending, value);
  }

  /** Returns a copy with another digest of all keys. */
  public StateSignature ofKeys(Bytes digest) {
    return new StateSignature(change, digest, ending, value);
  }

  /** Returns a copy with the owner's signature. */
  public StateSignature signed(Bytes by) {
    return new StateSignature(change, keys, ending, by);
  }
}
