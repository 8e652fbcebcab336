package io.gossip.protocol.membership;

import io.gossip.member.Bytes;
import io.gossip.message.Versions;
import io.gossip.protocol.Refusal;

/**
 * Why a member cannot be in our group: it has to understand the protocol version that we speak, and
 * each side the delegate version that the other speaks (memberlist §10). memberlist looks at this
 * in a push/pull only; we look at each claim of life too, so that gossip alone does not mix two
 * groups.
 *
 * @param reason {@link Refusal#VERSION} or {@link Refusal#DIALECT}
 * @param problem one line that names both sides
 */
public record Mismatch(Refusal reason, String problem) {
  /** {@code null} if they fit; a side that says nothing of its versions has no delegate. */
  public static Mismatch between(String self, Bytes own, String other, Bytes theirs) {
    if (own.length() < Versions.BYTES) {
      return null;
    }
    boolean said = theirs.length() >= Versions.BYTES;
    Versions ours = Versions.in(own);
    Versions others = Versions.in(said ? theirs : Bytes.EMPTY);
    // One way only: memberlist lets one in that claims to speak what it says it cannot.
    if (said && !others.protocol().understands(ours.protocol())) {
      String them = side("protocol version", others.protocol(), others);
      String us = side("protocol version", ours.protocol(), ours);
      return new Mismatch(Refusal.VERSION, text(other, them, self, us));
    }
    if (ours.delegate().understands(others.delegate())
        && others.delegate().understands(ours.delegate())) {
      return null;
    }
    String them = side("delegate version", others.delegate(), others);
    String us = side("delegate version", ours.delegate(), ours);
    boolean dialects = ours.dialect() != others.dialect();
    return new Mismatch(dialects ? Refusal.DIALECT : Refusal.VERSION, text(other, them, self, us));
  }

  private static String text(String other, String them, String self, String us) {
    return other + " speaks " + them + ", " + self + " " + us;
  }

  private static String side(String what, Versions.Range range, Versions all) {
    return String.format(
        "%s %d (%d to %d, dialect %s)",
        what, range.current(), range.min(), range.max(), all.dialect().text());
  }
}
