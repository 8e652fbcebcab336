package io.gossip.core.protocol;

import io.gossip.core.message.Run;
import io.gossip.core.message.Signature;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;

/**
 * What a member says of itself: the same for all who hold it, so that views which live in one
 * process may share it.
 *
 * @param meta as received
 * @param versions six bytes, or none
 * @param signature of who said it, or of who said that the member is gone; {@link Signature#NONE}
 *     of those who do not sign
 * @param runId see {@link #run}; an object for each member would take five times the space
 * @param runIncarnation likewise
 */
public record Identity(
    String name,
    MemberAddress address,
    Bytes meta,
    Bytes versions,
    Signature signature,
    int runId,
    int runIncarnation) {
  /** Creates an identity with this run. */
  public Identity(
      String name,
      MemberAddress address,
      Bytes meta,
      Bytes versions,
      Signature signature,
      Run run) {
    this(name, address, meta, versions, signature, (int) run.id(), (int) run.incarnation());
  }

  /** What nobody has signed. */
  public Identity(String name, MemberAddress address, Bytes meta, Bytes versions) {
    this(name, address, meta, versions, Signature.NONE, Run.NONE);
  }

  /** The same with another signature. */
  public Identity signed(Signature by) {
    return new Identity(name, address, meta, versions, by, run());
  }

  /** The last known run, which may be that of an earlier incarnation. */
  public Run run() {
    return new Run(Integer.toUnsignedLong(runId), Integer.toUnsignedLong(runIncarnation));
  }

  /** Returns this identity with another run. */
  public Identity withRun(Run other) {
    return other.equals(run())
        ? this
        : new Identity(name, address, meta, versions, signature, other);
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
