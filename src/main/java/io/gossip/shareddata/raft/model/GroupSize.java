package io.gossip.shareddata.raft.model;

import io.gossip.member.Bytes;

/**
 * The number of voters that a durable group keeps until an operator lowers it, as stored in its log
 * and snapshots. The membership cannot show it, because a voter whose replica has ended must be
 * removed before its node can get a new one.
 *
 * @param succession that of the group. A recovery inherits the data, but not the size.
 */
public record GroupSize(long succession, int voters) {
  /** Of a group that is new or in memory, or that only older releases have led. */
  public static final GroupSize NONE = new GroupSize(0, 0);

  /** The size of a durable group with these members, as far as the option {@code voters} allows. */
  public int intended(GroupView view, int maxVoters) {
    int seated = view.voters().size();
    boolean even = seated % 2 == 0;
    if (succession != view.group().succession()) {
      // Without a stored size, it is safer to assume a missing voter than a surplus one.
      return Math.min(maxVoters, even ? seated + 1 : seated);
    }
    return Math.min(maxVoters, Math.max(voters, even ? seated - 1 : seated));
  }

  Bytes encode() {
    return equals(NONE) ? Bytes.EMPTY : new ByteWriter().number(succession).number(voters).done();
  }

  static GroupSize decode(Bytes encoded) {
    ByteReader in = new ByteReader(encoded);
    return in.more() ? new GroupSize(in.number(), in.small()) : NONE;
  }
}
