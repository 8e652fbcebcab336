package io.gossip.core.protocol.membership;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Encoded;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.context.MemberSignatures;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Self;
import io.gossip.member.Evidence;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;

/** Answers claims about ourselves with a higher incarnation (SWIM §4.2). */
public final class Refutation {
  /** Members that are told directly: in a small group all of them. */
  private static final int TOLD_DIRECTLY = 8;

  /** Claims about a previous run can still arrive for this long after the start. */
  private static final long NEWCOMER_MILLIS = 5_000;

  private final SwimContext core;
  private boolean refuted;

  public Refutation(SwimContext core) {
    this.core = core;
  }

  /**
   * Rises above the accused incarnation and tells everybody.
   *
   * @param reason in plain words, for our own event
   * @param evidence who accused us
   */
  void refute(long now, long accused, String reason, Evidence evidence, Effects out) {
    Entry own = core.self().entry();
    core.members().claimed(own, Math.max(own.incarnation(), accused) + step(now));
    core.health().adjustScore(1);
    // Queued under the address, so that it does not replace an earlier rumour under our name.
    core.broadcast(own.address().toString(), claim());
    tellDirectly(own, out);
    out.changed(new MemberChange(MemberEventType.ALIVE, own.record(now), reason, evidence));
  }

  /**
   * A peer that restarts without a store begins at incarnation 1, and then refutes the failure of
   * its previous run. If it rose by one, others would conclude that it had been running behind a
   * firewall all along.
   */
  private long step(long now) {
    Self self = core.self();
    boolean newcomer =
        self.startedAt() > 0 && (!self.arrived() || self.youngerThan(now, NEWCOMER_MILLIS));
    boolean aboutPreviousRun = !refuted && newcomer;
    refuted = true;
    return aboutPreviousRun && core.config().detection().evidence()
        ? RejectedPorts.RESTART_STEP
        : 1;
  }

  /**
   * Whoever should pass it on may be as slow as we have been. Those that we hold for dead hear it
   * too: they may hold us for dead.
   */
  private void tellDirectly(Entry own, Effects out) {
    if (!core.config().spreading().atOnce()) {
      return;
    }
    List<Encoded> claim = List.of(core.encoder().encode(claim()));
    for (Entry other :
        core.members().pick(TOLD_DIRECTLY, entry -> entry != own && !entry.is(MemberState.LEFT))) {
      out.sendPacket(other.address(), claim, other.takesChecksum());
    }
  }

  /**
   * Announces a new address. Every peer checks the old one before it forwards the claim, so gossip
   * alone would take a second per hop.
   */
  public void announceMove(Effects out) {
    Entry own = core.self().entry();
    core.broadcast(own.name(), claim());
    List<Encoded> claim = List.of(core.encoder().encode(claim()));
    for (Entry other : core.members().ring()) {
      if (other != own && other.ours() && !other.is(MemberState.LEFT)) {
        out.sendPacket(other.address(), claim, other.takesChecksum());
      }
    }
  }

  /** What we say about ourselves now. */
  public Alive claim() {
    return claim(core, core.self().entry());
  }

  /** The alive message that describes a member as it is held here. */
  static Alive claim(SwimContext core, Entry entry) {
    return new Alive(
        entry.incarnation(),
        entry.name(),
        entry.address(),
        entry.meta(),
        entry.versions(),
        MemberSignatures.announcement(core, entry));
  }
}
