package io.gossip.storage.store;

import io.gossip.bus.FailureCode;
import io.gossip.member.internal.Printable;
import java.util.Optional;

/**
 * Who this peer is, as the store holds it.
 *
 * @param name changes only if it was generated and another member has it
 * @param reserved highest incarnation that may be in use; the next start begins above it
 * @param signingKey its key pair in base64, a secret; empty if it signs nothing
 * @param setup the peer's record of its configuration, as JSON; empty if there is none
 */
public record Identity(String name, long reserved, String signingKey, String setup) {
  /** Half of what others let a member rise at once. */
  private static final int UNSTORED_RANGE = 1 << 19;

  /** Incarnations are 32 bits on the wire (memberlist). */
  static final long MAX_INCARNATION = 4_294_967_295L;

  public Identity(String name, long reserved, String signingKey) {
    this(name, reserved, signingKey, "");
  }

  /** Drops the key pair, which the member with the old name also has if the store is a copy. */
  public Identity renamed(String next) {
    return new Identity(next, reserved, "", setup);
  }

  public Identity withSetup(String next) {
    return new Identity(name, reserved, signingKey, next);
  }

  /** The same with this key pair, unless it has one: whoever has heard of it knows no other. */
  public Identity keeping(String offered) {
    return signingKey.isEmpty() ? new Identity(name, reserved, offered, setup) : this;
  }

  /**
   * The identity after one more start, which may use the incarnations from {@code reserved - block}
   * on. Nothing is handed out before it is stored.
   *
   * @param stored what the store holds, if anything
   * @param wanted the name that the peer wants, if it says
   * @param store where the store is, for the error that tells how to change the name
   * @throws io.vertx.core.eventbus.ReplyException CONFLICT if the names differ or no incarnation is
   *     left, BAD_REQUEST if there is no name at all
   */
  public static Identity opened(
      Optional<Identity> stored, Optional<String> wanted, long block, String store) {
    String name =
        wanted
            .or(() -> stored.map(Identity::name))
            .orElseThrow(
                () ->
                    FailureCode.BAD_REQUEST.failure(
                        "name is required because the store is new and has no name yet"));
    if (stored.isPresent() && !stored.get().name().equals(name)) {
      throw FailureCode.CONFLICT.failure(
          "this store belongs to "
              + Printable.of(stored.get().name())
              + ", not to "
              + Printable.of(name)
              + ". Keep the old name, or move "
              + Printable.of(store)
              + " away to start under the new name with an empty store. This gives up the stored"
              + " members, history, shared state and signing key, but not maps, locks or counters");
    }
    long next = stored.map(Identity::reserved).orElse(0L) + 1;
    if (next > MAX_INCARNATION) {
      throw FailureCode.CONFLICT.failure(
          "the incarnations of " + name + " are exhausted; use a new name and a new store");
    }
    return new Identity(
        name,
        next + block,
        stored.map(Identity::signingKey).orElse(""),
        stored.map(Identity::setup).orElse(""));
  }

  /**
   * Instead of one that could not be stored, or after the store was lost: the second of the start
   * is added, so that two starts hardly ever get the same one. Others refuse a member that rises by
   * more than 2^20 at once (protocol's plausibility), so seconds count modulo 2^19, six days.
   * Whoever later starts with a lower one has to refute once.
   */
  public Identity unstored(long nowMillis) {
    long risen = reserved + Math.floorMod(nowMillis / 1000, UNSTORED_RANGE);
    return new Identity(name, risen, signingKey, setup);
  }

  /** With the next block, if this incarnation has passed the middle of the reserved one. */
  public Identity covering(long incarnation, long block) {
    return incarnation <= reserved - block / 2
        ? this
        : new Identity(name, Math.max(reserved, incarnation) + block, signingKey, setup);
  }
}
