package io.gossip.protocol.table;

import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;

/** Who this peer is, and whether it is on its way out. */
public final class Self {
  public final String name;
  public final Bytes versions;

  /** Our own row; {@code null} before the start. */
  public Entry entry;

  /** When this run began, in epoch milliseconds; 0 for long ago. */
  public long startedAt;

  /** Whether we have said that we leave: from then on we neither refute nor come back. */
  public boolean leaving;

  /** Whether somebody holds our name at another address: we go on telling others where we are. */
  public boolean contested;

  /** Whether the state of a group was merged since we came, theirs into ours. */
  public boolean merged;

  /** Whether no announced peer has differed from us at some moment since. */
  public boolean agreed;

  /** Whether the seeds were looked up and name nobody but us. */
  public boolean ownSeed;

  /** Whether a seed or the whole cluster refuses this peer. A refused peer accuses nobody. */
  public boolean refused;

  /** Whether another has told us who is in our group. */
  public boolean arrived;

  public Self(String name, Bytes versions) {
    this.name = name;
    this.versions = versions;
  }

  /** Whether this run is younger than so many milliseconds; no if the clock was set back. */
  public boolean youngerThan(long now, long millis) {
    return now >= startedAt && now - startedAt < millis;
  }

  public boolean is(String other) {
    return name.equals(other);
  }

  public MemberAddress address() {
    return entry.address();
  }
}
