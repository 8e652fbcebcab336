package io.gossip.core.state;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateSignature;
import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Signs this peer's state changes, and verifies those of other owners. */
final class StateAuthenticator {
  private final Signing signing;

  /**
   * The last verified change. Its result is kept, so that merging it needs no second verification.
   */
  private @Nullable OfOwner last;

  private Proof found = Proof.GIVEN;

  /** The result of verifying a change. */
  enum Proof {
    /** The owner has signed it, or does not sign at all. */
    GIVEN,
    /** The signature is missing or invalid. */
    MISSING,
    /** It cannot be verified yet, because an earlier change has not arrived. */
    LATER
  }

  StateAuthenticator(Signing signing) {
    this.signing = signing;
  }

  /** Returns a change of this peer with its signature, ready to be sent. */
  OfOwner sign(long now, Holding mine, OfOwner change) {
    if (!signing.signs()) {
      return change;
    }
    StateSignature by = sign(now, mine, StateDigests.ofChange(change));
    return change.signed(by.ofChange(Bytes.EMPTY));
  }

  /** Signs this peer's whole state, unless it was signed when it was written. */
  void sign(long now, Holding mine) {
    if (signing.signs() && !mine.stale() && mine.known().signature().missing()) {
      sign(now, mine, StateDigests.ofKeys(List.of()));
    }
  }

  private StateSignature sign(long now, Holding mine, Bytes change) {
    List<Bytes> ending = new ArrayList<>();
    for (Held held : mine.all()) {
      if (held.ends() && !held.over(now)) {
        ending.add(StateDigests.ofKey(held.item(now)));
      }
    }
    StateSignature all = new StateSignature(change, mine.digest(), ending, Bytes.EMPTY);
    StateSignature by = all.signed(signing.sign(all.words(mine.known().complete())));
    mine.known().signature(by);
    return by;
  }

  /**
   * Verifies a change.
   *
   * @param held the owner's state on this peer; {@code null} if there is none
   */
  Proof of(OfOwner change, @Nullable Holding held) {
    found = signing.needs(change.owner()) ? look(change, held) : Proof.GIVEN;
    last = change;
    return found;
  }

  /** Whether a change may be merged. Reuses the result if it has just been verified. */
  @SuppressWarnings("ReferenceEquality") // an equal change is verified again
  boolean given(OfOwner change, @Nullable Holding held) {
    Proof proof = change == last ? found : of(change, held);
    last = null;
    return proof == Proof.GIVEN;
  }

  /** Whether this peer has signed the change, possibly in an earlier run. */
  boolean ours(OfOwner change) {
    StateSignature by = change.signature();
    return !signing.signs()
        || (by.change().isEmpty()
            && signing.signed(
                change.owner(),
                by.ofChange(StateDigests.ofChange(change)).words(change.to()),
                by.value()));
  }

  private Proof look(OfOwner change, @Nullable Holding held) {
    StateSignature by = change.signature();
    if (held != null && !change.to().after(held.known().complete())) {
      return Proof.GIVEN; // it contains nothing new
    }
    if (by.missing()) {
      return Proof.MISSING;
    }
    boolean written = by.change().isEmpty();
    if (!written && !change.from().equals(StateVersion.ZERO) && !follows(change, held)) {
      return Proof.LATER;
    }
    StateSignature whole = Holding.signature(change, held);
    boolean said = signing.signed(change.owner(), whole.words(change.to()), whole.value());
    return said ? Proof.GIVEN : Proof.MISSING;
  }

  private static boolean follows(OfOwner change, @Nullable Holding held) {
    return held != null
        && !change.from().after(held.known().complete())
        && !held.highest().after(change.to());
  }

  /**
   * Corrects a forwarded change according to the owner's signature. A key with a TTL is live only
   * if the signature lists it, and is then removed only by expiry, whatever the forwarding peer
   * claims.
   */
  OfOwner meant(long now, OfOwner change, @Nullable Holding held) {
    StateSignature by = change.signature();
    if (by.change().isEmpty() || !signing.needs(change.owner())) {
      return change;
    }
    Map<String, Item> items = new LinkedHashMap<>();
    for (Item item : change.items()) {
      boolean over =
          item.ttlMillis() > 0
              && !item.deleted()
              && !by.ending().contains(StateDigests.ofKey(item));
      if (item.version().after(change.to())) {
        items.remove(item.key()); // an unsigned deletion would hide the owner's next write
      } else {
        items.put(item.key(), over ? item.gone() : item);
      }
    }
    for (Item item : held == null ? List.<Item>of() : held.endingGone(now, change)) {
      if (by.ending().contains(StateDigests.ofKey(item))) {
        items.put(item.key(), item);
      }
    }
    return change.with(List.copyOf(items.values()));
  }

  /** Records that a verified change has been merged. */
  void taken(Holding held) {
    held.proven(signing.needs(held.owner));
  }

  /**
   * Whether the stored state is authentic. State that arrived before the owner's key was known is
   * verified once.
   */
  boolean holds(Holding held) {
    if (!held.proven() && !held.stale() && signing.needs(held.owner)) {
      StateSignature by = held.known().signature();
      List<Bytes> words = by.words(held.known().complete());
      held.proven(!by.missing() && held.whole() && signing.signed(held.owner, words, by.value()));
      return held.proven();
    }
    return true;
  }
}
