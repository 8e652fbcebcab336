package io.gossip.core.peer;

import io.gossip.core.message.TagCodec;
import io.gossip.core.message.Versions;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.Swim;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Converts the protocol's member records to the public {@link Member} type, and publishes each
 * membership change as an event with a sequence number.
 */
final class Publisher {
  /** Smaller penalties have no effect and are not reported. */
  private static final double MIN_PENALTY = 0.05;

  private final String run;
  private final Swim swim;
  private final TagCodec tags;
  private final Partitions partitions;
  private long seq;

  Publisher(String run, Swim swim, TagCodec tags, Partitions partitions) {
    this.partitions = partitions;
    this.run = run;
    this.swim = swim;
    this.tags = tags;
  }

  /** The sequence number of the latest event; 0 before the first. */
  long seq() {
    return seq;
  }

  void publish(long now, MemberChange change, PeerEffects out) {
    out.publish(
        new MemberEvent(
            run,
            ++seq,
            now,
            change.type(),
            member(change.record()),
            swim.counts(),
            change.reason(),
            change.evidence()));
    partitions.changed(now, change, out);
  }

  Member member(MemberRecord record) {
    boolean local = record.name().equals(swim.name());
    return new Member(
        record.name(),
        record.address(),
        record.state(),
        record.incarnation(),
        tags.decode(record.meta()),
        record.since(),
        local,
        Versions.in(record.versions()).dialect(),
        details(record));
  }

  /** Converts a stored member back to a protocol record. */
  MemberRecord record(Member member) {
    return new MemberRecord(
        member.name(),
        member.address(),
        meta(member),
        Versions.of(member.dialect()),
        member.incarnation(),
        member.state(),
        member.since(),
        Double.NaN,
        0);
  }

  /**
   * Drops stored tags that cannot be encoded, because they are too large or from another dialect.
   */
  private Bytes meta(Member member) {
    try {
      return tags.encode(member.tags());
    } catch (IllegalArgumentException e) {
      return Bytes.NIL;
    }
  }

  private static MemberDetails details(MemberRecord record) {
    OptionalDouble rtt =
        Double.isNaN(record.rttMillis())
            ? OptionalDouble.empty()
            : OptionalDouble.of(record.rttMillis());
    OptionalDouble suspicion =
        record.state() == MemberState.SUSPECT
            ? OptionalDouble.of(record.suspicion())
            : OptionalDouble.empty();
    OptionalLong away =
        record.awayUntil() > 0 ? OptionalLong.of(record.awayUntil()) : OptionalLong.empty();
    OptionalDouble penalty =
        record.penalty() >= MIN_PENALTY
            ? OptionalDouble.of(record.penalty())
            : OptionalDouble.empty();
    return new MemberDetails(away, rtt, suspicion, Optional.empty(), penalty);
  }
}
