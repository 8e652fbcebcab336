package io.gossip.remote.internal;

import io.gossip.core.message.Versions;
import io.gossip.member.Bytes;
import io.gossip.member.Dialect;

/**
 * The versions that a member announces (memberlist §10), 0 where it announces none.
 *
 * @param min {@code max} and {@code current} of memberlist's protocol
 * @param delegateMin {@code delegateMax} and {@code delegateCurrent} of what runs above it
 */
public record Spoken(
    int min, int max, int current, int delegateMin, int delegateMax, int delegateCurrent) {
  static Spoken of(Bytes versions) {
    Versions.Range protocol = Versions.in(versions).protocol();
    Versions.Range above = Versions.in(versions).delegate();
    return new Spoken(
        protocol.min(),
        protocol.max(),
        protocol.current(),
        above.min(),
        above.max(),
        above.current());
  }

  /** Whether such a member understands what this program speaks in a dialect. */
  public boolean understandsUs(Dialect dialect) {
    Versions own = Versions.in(Versions.of(dialect));
    Versions.Range above = new Versions.Range(delegateMin, delegateMax, delegateCurrent);
    return new Versions.Range(min, max, current).understands(own.protocol())
        && (dialect != Dialect.SERF || above.understands(own.delegate()));
  }

  @Override
  public String toString() {
    String own = "protocol " + current + " (supports " + min + " to " + max + ")";
    return delegateMax == 0
        ? own
        : own
            + ", Serf protocol "
            + delegateCurrent
            + " (supports "
            + delegateMin
            + " to "
            + delegateMax
            + ")";
  }
}
