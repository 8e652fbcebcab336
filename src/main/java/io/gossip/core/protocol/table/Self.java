package io.gossip.core.protocol.table;

import io.gossip.core.message.Run;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Who this peer is, and whether it is on its way out. */
public final class Self {
  public final String name;
  public final Bytes versions;

  /** Our own row; {@code null} before the start. */
  private Entry entry;

  /** When this run began, in epoch milliseconds; 0 for long ago. */
  private long startedAt;

  private OptionalLong runId = OptionalLong.empty();

  /** Whether we have said that we leave: from then on we neither refute nor come back. */
  private boolean leaving;

  /** Whether somebody holds our name at another address: we go on telling others where we are. */
  private boolean contested;

  /** Whether the state of a group was merged since we came, theirs into ours. */
  private boolean merged;

  /** Whether no announced peer has differed from us at some moment since. */
  private boolean agreed;

  /** Whether the seeds were looked up and name nobody but us. */
  private boolean ownSeed;

  /** Whether this peer has stopped waiting for its other seeds, because none of them ran. */
  private boolean startedAlone;

  /**
   * Whether this peer has stopped waiting for its seeds. Members that depart do not change that.
   */
  private boolean waitOver;

  /** Whether a seed or the whole cluster refuses this peer. A refused peer accuses nobody. */
  private boolean refused;

  /** Whether another has told us who is in our group. */
  private boolean arrived;

  /** Whether this peer takes another name if a live member has its own. */
  private BooleanSupplier yieldsName = () -> false;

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

  public Entry entry() {
    return entry;
  }

  public void entry(Entry entry) {
    this.entry = entry;
  }

  /** This run at the current incarnation; {@link Run#NONE} if it has no ID. */
  public Run run() {
    return runId.isPresent() ? new Run(runId.getAsLong(), entry.incarnation()) : Run.NONE;
  }

  public void runId(long id) {
    runId = OptionalLong.of(id);
  }

  public long startedAt() {
    return startedAt;
  }

  public void startedAt(long startedAt) {
    this.startedAt = startedAt;
  }

  public boolean leaving() {
    return leaving;
  }

  public void leaving(boolean leaving) {
    this.leaving = leaving;
  }

  public boolean contested() {
    return contested;
  }

  public void contested(boolean contested) {
    this.contested = contested;
  }

  public boolean merged() {
    return merged;
  }

  public void merged(boolean merged) {
    this.merged = merged;
  }

  public boolean agreed() {
    return agreed;
  }

  public void agreed(boolean agreed) {
    this.agreed = agreed;
  }

  public boolean yieldsName() {
    return yieldsName.getAsBoolean();
  }

  public void yieldsName(BooleanSupplier yieldsName) {
    this.yieldsName = yieldsName;
  }

  public boolean ownSeed() {
    return ownSeed;
  }

  public void ownSeed(boolean ownSeed) {
    this.ownSeed = ownSeed;
  }

  public boolean startedAlone() {
    return startedAlone;
  }

  public void startedAlone(boolean startedAlone) {
    this.startedAlone = startedAlone;
  }

  public boolean waitOver() {
    return waitOver;
  }

  public void endWait() {
    waitOver = true;
  }

  public boolean refused() {
    return refused;
  }

  public void refused(boolean refused) {
    this.refused = refused;
  }

  public boolean arrived() {
    return arrived;
  }

  public void arrived(boolean arrived) {
    this.arrived = arrived;
  }

  /** Replaces port 0 with the local port. Members that send no port all use the same one. */
  public MemberAddress withPort(MemberAddress other) {
    return other.port() == 0 ? new MemberAddress(other.ip(), address().port()) : other;
  }

  /** Whether an address can be connected to and is not this peer's own. */
  public boolean canDial(MemberAddress other) {
    return other.dialable() && !other.samePlace(address());
  }
}
