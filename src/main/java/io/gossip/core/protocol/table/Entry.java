package io.gossip.core.protocol.table;

import io.gossip.core.message.Run;
import io.gossip.core.message.Versions;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;

/**
 * The table's row for one name. Only the rules of this room write to it. It takes 40 bytes, because
 * a simulation of 10,000 peers has a hundred million of them ({@code ViewSizeTest}); what few rows
 * have stands in {@link Remarks}, what only a layer above needs in {@link LayeredEntry}.
 */
public sealed class Entry permits LayeredEntry {
  private static final MemberState[] STATES = MemberState.values();

  private Identity identity;

  /** When the state last changed. */
  private long since;

  private int incarnation;
  private float rttMillis = Float.NaN;
  private byte state = (byte) MemberState.DEAD.ordinal();
  private byte marks;

  /** What {@code RoundTrips} keeps: its codes of the smoothed round trip and of its deviation. */
  private byte smoothedRtt;

  private byte rttDeviation;

  /** What is kept of few members only, else {@code null}. */
  private Remarks remarks;

  /** What is true of a member or not. */
  public enum Mark {
    /** It stands in the probe order; if not, it is gone. */
    KNOWN,
    /** It waits for its turn to hear rumours. */
    DEALT_TO,
    /** It has said that it will leave: the layer above knows, users see it. */
    LEAVING,
    /** It has been shown to users: a name that was never alive has not. */
    SHOWN,
    /** It is a part of the {@link ViewDigest}. */
    COUNTED,
    /** It has told us directly that it is one of ours ({@code _g}). */
    ANNOUNCED,
    /** Others say that it is one of ours: as good as that where nothing of ours is sent to it. */
    SAID_OURS,
    /** Its port has accepted a connection of ours since it is at its address. */
    ACCEPTED;

    private final byte bit = (byte) (1 << ordinal());
  }

  public Entry(Identity identity) {
    this.identity = identity;
  }

  public Identity identity() {
    return identity;
  }

  public void identity(Identity said) {
    identity = said;
  }

  public String name() {
    return identity.name();
  }

  public MemberAddress address() {
    return identity.address();
  }

  public Bytes meta() {
    return identity.meta();
  }

  public Bytes versions() {
    return identity.versions();
  }

  /** The run that has the current incarnation; {@link Run#NONE} if that is unknown. */
  public Run run() {
    return identity.runIncarnation() == incarnation ? identity.run() : Run.NONE;
  }

  /** 0 to 2^32 - 1, as on the wire. */
  public long incarnation() {
    return Integer.toUnsignedLong(incarnation);
  }

  public void incarnation(long claimed) {
    incarnation = (int) claimed;
  }

  /** Round trip of the last direct probe; NaN if there was none. */
  public double rttMillis() {
    return rttMillis;
  }

  public void rttMillis(double measured) {
    rttMillis = (float) measured;
  }

  public MemberState state() {
    return STATES[state];
  }

  public void state(MemberState changed) {
    state = (byte) changed.ordinal();
  }

  public boolean is(MemberState one) {
    return state == one.ordinal();
  }

  public boolean present() {
    return state().present();
  }

  public boolean is(Mark mark) {
    return (marks & mark.bit) != 0;
  }

  public void mark(Mark mark, boolean on) {
    marks = (byte) (on ? marks | mark.bit : marks & ~mark.bit);
  }

  public boolean known() {
    return is(Mark.KNOWN);
  }

  public boolean shown() {
    return is(Mark.SHOWN);
  }

  public boolean announced() {
    return is(Mark.ANNOUNCED);
  }

  /** Whether it is announced, or said to be one of ours. */
  public boolean ours() {
    return is(Mark.ANNOUNCED) || is(Mark.SAID_OURS);
  }

  /** Whether it understands a CRC in front of a packet (memberlist §10). */
  public boolean takesChecksum() {
    return Versions.takesChecksum(versions());
  }

  /** Whether it says so when a member did not answer the ping that it sent for us. */
  public boolean sendsNacks() {
    return Versions.understands(versions(), 4);
  }

  public boolean answersTcpPings() {
    return Versions.understands(versions(), 3);
  }

  /** What the layer above holds about it, as a number; 0 for nothing. */
  long layerMark() {
    return 0;
  }

  void layerMark(long mark) {
    throw new IllegalStateException("no upper layer is attached");
  }

  /** A number that the layer above keeps with the member: for Serf, when its last intent was. */
  public long layerTime() {
    return 0;
  }

  public void layerTime(long time) {
    throw new IllegalStateException("no upper layer is attached");
  }

  /** Runs while the member is suspect, else {@code null}. */
  public Suspicion suspicion() {
    return remarks == null ? null : remarks.suspicion;
  }

  /**
   * Begins a suspicion, or ends it.
   *
   * @param begun {@code null} for none
   */
  public void suspicion(Suspicion begun) {
    if (begun != null || remarks != null) {
      remarked().suspicion = begun;
      if (remarks.empty()) {
        remarks = null;
      }
    }
  }

  public MemberRecord record(long now) {
    Suspicion suspicion = suspicion();
    double share = suspicion == null ? 0 : suspicion.share(now);
    return new MemberRecord(
        name(),
        address(),
        meta(),
        versions(),
        incarnation(),
        visible(),
        since,
        rttMillis,
        share,
        awayUntil(),
        remarks == null ? 0 : remarks.penalty(now));
  }

  /** Its announced maintenance ends, epoch milliseconds; 0 if it has none. */
  public long awayUntil() {
    return remarks == null ? 0 : remarks.awayUntil;
  }

  public void awayUntil(long until) {
    remarked().awayUntil = until;
  }

  /** The same, to be written to. */
  public Remarks remarked() {
    if (remarks == null) {
      remarks = new Remarks();
    }
    return remarks;
  }

  /** Records that the member has refuted a suspicion or returned from a failure. */
  public void cameBack(long now) {
    remarked().backAt = now;
  }

  /** Whether the member was suspected or declared failed at any time since then. */
  public boolean missedSince(long then) {
    return is(MemberState.SUSPECT)
        || is(MemberState.DEAD)
        || (remarks != null && remarks.backAt > then);
  }

  /** By how much its suspicions are longer than others'. */
  public double stretch(long now) {
    return remarks == null ? 1 : remarks.stretch(now);
  }

  /** The state that users see. */
  public MemberState visible() {
    return is(Mark.LEAVING) && present() ? MemberState.LEAVING : state();
  }

  public long since() {
    return since;
  }

  public void since(long since) {
    this.since = since;
  }

  public byte smoothedRtt() {
    return smoothedRtt;
  }

  public void smoothedRtt(byte smoothedRtt) {
    this.smoothedRtt = smoothedRtt;
  }

  public byte rttDeviation() {
    return rttDeviation;
  }

  public void rttDeviation(byte rttDeviation) {
    this.rttDeviation = rttDeviation;
  }
}
