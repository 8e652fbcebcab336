package io.gossip.core.protocol.membership;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Versions;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import java.nio.charset.StandardCharsets;

/** Bounds that every claim must keep before any rule looks at it. */
public final class Plausibility {
  static final int MAX_NAME_BYTES = 255;
  public static final int MAX_META_BYTES = 512;
  static final long MAX_INCARNATION = 0xffff_ffffL;

  /** A newcomer's first claim leaves at least so many numbers for its refutations. */
  private static final long RESERVE = 1 << 20;

  /**
   * One claim takes a known member over this part of the numbers that are left at most. All starts
   * of an honest one that nobody heard come nowhere near that, and no single packet takes it to the
   * last one, which nobody can refute.
   */
  private static final long SHARE = 16;

  private Plausibility() {}

  /** Why a claim cannot be meant seriously; {@code null} if it can. */
  public static Refusal of(Alive claim, Entry known) {
    Bytes ip = claim.address().ip();
    boolean fits =
        (ip.length() == 4 || ip.length() == 16)
            && claim.meta().length() <= MAX_META_BYTES
            && nameFits(claim.node());
    if (!fits) {
      return Refusal.MALFORMED;
    }
    if (!versionsFit(claim.versions())) {
      return Refusal.VERSION;
    }
    return jumps(claim.incarnation(), known == null ? 0 : known.incarnation())
        ? Refusal.INCARNATION_JUMP
        : null;
  }

  /** Whether a claimed incarnation is further ahead of the known one than can be. */
  public static boolean jumps(long claimed, long known) {
    return known == 0
        ? claimed > MAX_INCARNATION - RESERVE
        : claimed - known > (MAX_INCARNATION - known) / SHARE;
  }

  static boolean nameFits(String name) {
    // No character takes more than three bytes: nearly all names are short enough to stop here.
    return !name.isEmpty()
        && name.length() <= MAX_NAME_BYTES
        && (3 * name.length() <= MAX_NAME_BYTES
            || name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES);
  }

  private static boolean versionsFit(Bytes versions) {
    if (versions.length() < 3) {
      return true;
    }
    Versions.Range protocol = Versions.in(versions).protocol();
    return protocol.min() > 0 && protocol.min() <= protocol.max();
  }
}
