package io.gossip.core.protocol.membership;

import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Lifeguard;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;

/** What a claim "this member did not answer" changes (memberlist §11, suspect). */
public final class SuspectRule {
  /** Members that tell a suspect directly, on average. */
  private static final double TOLD_BY = 3;

  private final SwimContext core;
  private final Refutation refutation;
  private final LastCall lastCall;

  public SuspectRule(SwimContext core, Refutation refutation) {
    this.core = core;
    this.refutation = refutation;
    this.lastCall = new LastCall(core);
  }

  public LastCall lastCall() {
    return lastCall;
  }

  /** What another says. */
  public void apply(long now, Suspect claim, MemberAddress from, Effects out) {
    apply(now, claim, from, List.of(), out);
  }

  /**
   * What we found ourselves.
   *
   * @param attempts how we tried to reach it
   */
  public void accuse(long now, Entry entry, List<Attempt> attempts, Effects out) {
    Suspect claim = new Suspect(entry.incarnation(), entry.name(), core.self().name);
    apply(now, claim, null, attempts, out);
  }

  private void apply(
      long now, Suspect claim, MemberAddress from, List<Attempt> attempts, Effects out) {
    Entry entry = core.members().get(claim.node());
    if (entry == null || claim.incarnation() < entry.incarnation()) {
      return;
    }
    if (Plausibility.jumps(claim.incarnation(), entry.incarnation())) {
      out.refused(Refusal.INCARNATION_JUMP, from);
    } else if (!core.signatures().hears(core, claim.from(), entry)) {
      out.refused(Refusal.UNSIGNED, from);
    } else if (core.health().ignoresAccuser(claim.from()) && !core.self().is(claim.node())) {
      // It has been apart, and the accused hears of it as soon as both meet.
      return;
    } else if (core.self().refused() && !core.self().is(claim.node())) {
      // A refused peer receives no gossip, so it would miss the refutation.
      return;
    } else if (entry.suspicion() != null) {
      entry.suspicion().note(attempts);
      confirm(now, claim, entry, out);
    } else if (entry.is(MemberState.ALIVE)) {
      if (core.self().is(claim.node())) {
        // memberlist's rule: what a whole state says counts as the reader's own suspicion.
        String raised =
            core.self().is(claim.from())
                ? "reported by another member"
                : "raised by " + claim.from();
        String reason = "refuted a suspicion " + raised;
        refutation.refute(now, claim.incarnation(), reason, Evidence.of(claim.from(), from), out);
      } else if (core.self().leaving()) {
        return;
      } else if (!core.health().inGracePeriod(now, claim.from())) {
        suspect(now, claim, entry, from, attempts, out);
      } else {
        // The accuser will still declare a failure, and its own link to the accused may be broken.
        tellTheAccused(claim, entry, from, out);
      }
    }
  }

  private void confirm(long now, Suspect claim, Entry entry, Effects out) {
    if (entry.suspicion().confirm(claim.from())) {
      core.broadcast(entry.name(), claim);
      wakeAtEnd(now, entry, out);
    }
  }

  private void suspect(
      long now,
      Suspect claim,
      Entry entry,
      MemberAddress from,
      List<Attempt> attempts,
      Effects out) {
    core.broadcast(entry.name(), claim);
    core.members().claimed(entry, claim.incarnation());
    core.members().become(entry, MemberState.SUSPECT, now);
    entry.suspicion(newSuspicion(now, claim.from(), entry));
    entry.suspicion().note(attempts);
    markCut(entry);
    wakeAtEnd(now, entry, out);
    tellTheAccused(claim, entry, from, out);
    String reason = "suspected by " + claim.from();
    Evidence evidence = core.evidence(entry, claim.from(), from, entry.suspicion());
    out.changed(new MemberChange(MemberEventType.SUSPECT, entry.record(now), reason, evidence));
  }

  /** Suspicions that overlap get a last call, because a partition may have healed meanwhile. */
  private void markCut(Entry suspect) {
    int suspects = core.members().count(MemberState.SUSPECT);
    if (suspects < 2 || core.config().detection().watchers() == 0) {
      return;
    }
    // With more than two, the earlier ones are marked already.
    for (Entry entry : suspects == 2 ? core.members().ring() : List.of(suspect)) {
      if (entry.suspicion() != null) {
        entry.suspicion().markPartOfCut();
      }
    }
  }

  /**
   * A few of all who hear of it tell the suspect, each directly: whoever accuses because its own
   * line is bad may have told everybody else.
   */
  private void tellTheAccused(Suspect claim, Entry entry, MemberAddress from, Effects out) {
    if (from != null
        && core.config().spreading().atOnce()
        && core.random().nextDouble() * core.members().known() < TOLD_BY) {
      boolean checksummed = entry.takesChecksum();
      out.sendPacket(entry.address(), List.of(core.encoder().encode(claim)), checksummed);
    }
  }

  private Suspicion newSuspicion(long now, String accuser, Entry entry) {
    ProtocolConfig config = core.config();
    int n = core.members().known();
    int wanted = confirmations();
    // Without enough others nobody could confirm: the shortest time must do.
    int k = n - 2 < wanted || core.health().alone(now) ? 0 : wanted;
    long min = (long) (core.health().shortestSuspicionMillis() * entry.stretch(now));
    return new Suspicion(accuser, now, k, min, min * config.suspicions().maxTimeoutMult());
  }

  private void wakeAtEnd(long now, Entry entry, Effects out) {
    Suspicion suspicion = entry.suspicion();
    lastCall.plan(now, entry, suspicion, out);
    out.wakeAfter(
        Math.max(0, suspicion.endsAt() - now),
        new Wakeup.SuspicionOver(entry.name(), entry.incarnation(), suspicion.started()));
  }

  /**
   * The number of confirmations that reduce a suspicion to its minimum; below 1, none are needed.
   */
  public int confirmations() {
    Lifeguard lifeguard = core.config().lifeguard();
    if (!lifeguard.suspicion()) {
      return 0;
    }
    int mult = core.config().suspicions().mult();
    return lifeguard.confirmations() > 0 ? lifeguard.confirmations() : mult - 2;
  }
}
