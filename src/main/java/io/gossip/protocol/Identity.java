package io.gossip.protocol;

import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.message.Run;
import io.gossip.message.Signature;

/**
 * What a member says of itself: the same for all who hold it, so that views which live in one
 * process may share it.
 *
 * @param meta as received
 * @param versions six bytes, or none
 * @param signature of who said it, or of who said that the member is gone; {@link Signature#NONE}
 *     of those who do not sign
 * @param run the last known run, which may be that of an earlier incarnation
 */
public record Identity(
    String name, MemberAddress address, Bytes meta, Bytes versions, Signature signature, Run run) {
  /** What nobody has signed. */
  public Identity(String name, MemberAddress address, Bytes meta, Bytes versions) {
    this(name, address, meta, versions, Signature.NONE, Run.NONE);
  }

  /** The same with another signature. */
  public Identity signed(Signature by) {
    return new Identity(name, address, meta, versions, by, run);
  }

  /** Returns this identity with another run. */
  public Identity withRun(Run other) {
    return other.equals(run) ? this : new Identity(name, address, meta, versions, signature, other);
  }

  /** Where equal identities become one object. */
  @FunctionalInterface
  public interface Pool {
    /** Shares nothing: for the only peer of a process. */
    Pool NONE = identity -> identity;

    /** An identity that equals this one. */
    Identity shared(Identity identity);
  }
}
