package io.gossip.core.protocol.membership;

import io.gossip.core.message.Dead;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.MemberChange;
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

/** What a claim "this member is gone" changes, and how suspicions end (memberlist §11, dead). */
public final class DeadRule {
  private final SwimContext core;
  private final Refutation refutation;
  private final SuspectRule suspectRule;
  private final ConfirmedCrashes crashes = new ConfirmedCrashes();

  public DeadRule(SwimContext core, Refutation refutation, SuspectRule suspectRule) {
    this.suspectRule = suspectRule;
    this.core = core;
    this.refutation = refutation;
  }

  public void apply(long now, Dead claim, MemberAddress from, Effects out) {
    Entry entry = core.members().get(claim.node());
    if (entry == null || claim.incarnation() < entry.incarnation()) {
      return;
    }
    if (Plausibility.jumps(claim.incarnation(), entry.incarnation())) {
      out.refused(Refusal.INCARNATION_JUMP, from);
      return;
    }
    boolean left = claim.from().equals(claim.node());
    if (!core.signatures().hears(core, claim.from(), entry)
        || left && !core.self().is(claim.node()) && !parts(claim, entry)) {
      out.refused(Refusal.UNSIGNED, from);
      return;
    }
    if (!left && !core.self().is(claim.node()) && core.health().doubtsAccuser(now, claim.from())) {
      suspectRule.apply(
          now, new Suspect(claim.incarnation(), claim.node(), claim.from()), from, out);
      return;
    }
    final Suspicion suspicion = entry.suspicion();
    entry.suspicion(null);
    if (!entry.present()) {
      return;
    }
    if (core.self().is(claim.node()) && !core.self().leaving()) {
      String by =
          core.self().is(claim.from())
              ? "reported by another member"
              : "declared by " + claim.from();
      String reason = "refuted a failure " + by;
      refutation.refute(now, claim.incarnation(), reason, Evidence.of(claim.from(), from), out);
    } else {
      bury(now, claim, entry, from, suspicion, out);
    }
  }

  /** Whether a member that signs has said itself that it leaves. */
  private boolean parts(Dead claim, Entry entry) {
    Signature by = Signature.in(claim.announcement());
    if (by.missing() && entry.is(Entry.Mark.LEAVING)) {
      return true; // it has said so to the layer above; a plain peer has passed the rest on
    }
    boolean parts = core.signatures().parts(core.members(), entry, by);
    if (parts && !by.missing() && !entry.present()) {
      entry.identity(entry.identity().signed(by)); // its name is free
    }
    return parts;
  }

  /**
   * Declares a member dead on evidence, without a suspicion's wait.
   *
   * @param since when we began to look for it
   * @return false if our own judgement is not to be trusted with that now
   */
  public boolean convict(long now, Entry entry, long since, List<Attempt> attempts, Effects out) {
    if (!core.health().mayDeclareCrash(now, since)) {
      return false;
    }
    final Suspicion suspicion = entry.suspicion();
    entry.suspicion(null);
    core.health().crashDeclared(now);
    Dead claim = crashes.confirm(entry, core.self().name);
    core.broadcast(entry.name(), claim);
    core.members().become(entry, MemberState.DEAD, now);
    Evidence evidence = core.evidence(entry, claim.from(), null, suspicion).with(attempts);
    String reason =
        "declared failed by " + claim.from() + ": no response, and its port refuses connections";
    out.changed(new MemberChange(MemberEventType.FAILED, entry.record(now), reason, evidence));
    return true;
  }

  /** Returns the declaration of a member's failure, with the confirmation of a recent crash. */
  public Dead declaration(Entry failed) {
    return crashes.repeat(failed, core.self().name);
  }

  /** Declares a member dead whose suspicion has run out. */
  public void suspicionOver(long now, Wakeup.SuspicionOver wakeup, Effects out) {
    Entry entry = core.members().get(wakeup.node());
    if (entry == null || entry.suspicion() == null) {
      return;
    }
    Suspicion suspicion = entry.suspicion();
    boolean same =
        suspicion.started() == wakeup.started() && entry.incarnation() == wakeup.incarnation();
    if (!same) {
      return;
    }
    long rest = rest(now, entry, suspicion, out);
    if (rest > 0) {
      out.wakeAfter(rest, wakeup);
    } else {
      end(now, entry, suspicion, out);
    }
  }

  /** How long the verdict still has to wait, in milliseconds. */
  private long rest(long now, Entry entry, Suspicion suspicion, Effects out) {
    if (core.health().outnumbered() && !suspicion.refused()) {
      // The confirmations come from members that are cut off with this peer. If they counted, a
      // switch failover of ten seconds would fail every member of the healthy majority.
      suspicion.hold(now);
    }
    if (now < suspicion.endsAt()) {
      // Besides a hold: a clock that was set back, or a timer that came too early.
      return Math.min(suspicion.endsAt() - now, core.config().probing().intervalMillis());
    }
    long listening = core.health().refutationGraceMillis(now, suspicion);
    if (listening > 0) {
      return listening;
    }
    if (!suspicion.postponed()) {
      // Once: on a busy host there is always a reason to doubt, and the dead must be buried.
      suspicion.postpone(core.health().postponedUntil(now, suspicion));
      if (core.health().beganInIsolation(suspicion)
          || core.health().keepsStalling(now)
          || (suspicion.partOfCut() && suspicion.raisedBy(core.self().name))) {
        // The suspect may have been out of reach until now.
        suspectRule.lastCall().send(entry, out);
      }
    }
    return Math.max(0, suspicion.postponedTo() - now);
  }

  private void end(long now, Entry entry, Suspicion suspicion, Effects out) {
    Dead claim = new Dead(entry.incarnation(), entry.name(), core.self().name);
    if (core.self().is(suspicion.accuser())) {
      apply(now, claim, null, out);
    } else {
      // All time out together: one shall say so at once, the others only to whoever missed it.
      core.rumours().unhurried(() -> apply(now, claim, null, out));
    }
  }

  private void bury(
      long now, Dead claim, Entry entry, MemberAddress from, Suspicion suspicion, Effects out) {
    if (core.self().is(claim.from())
        && !core.self().is(claim.node())
        && core.health().isolated(now)) {
      // Kept until we are back, it would cost the healthy their places.
      core.queue().remove(entry.name());
    } else {
      core.broadcast(entry.name(), claim);
    }
    core.members().claimed(entry, claim.incarnation());
    boolean left = claim.from().equals(claim.node());
    if (left) {
      entry.identity(parted(claim, entry));
    }
    if (!left && suspicion == null) {
      core.health().crashDeclared(now);
    }
    core.members().become(entry, left ? MemberState.LEFT : MemberState.DEAD, now);
    if (entry.shown()) {
      MemberEventType type = left ? MemberEventType.LEAVE : MemberEventType.FAILED;
      String reason = left ? "left" : reason(now, claim, suspicion);
      Evidence evidence =
          core.evidence(entry, claim.from(), from, suspicion).with(crashes.received(now, claim));
      out.changed(new MemberChange(type, entry.record(now), reason, evidence));
    }
  }

  /** From now on its name is free, whoever had it. */
  private static Identity parted(Dead claim, Entry entry) {
    Signature by = Signature.in(claim.announcement());
    Identity said = entry.identity();
    boolean proven = by.missing() && said.signature().parting(); // by its word to the layer above
    return proven || said.signature().equals(by) ? said : said.signed(by);
  }

  private static String reason(long now, Dead claim, Suspicion suspicion) {
    if (suspicion == null) {
      return "declared failed by " + claim.from();
    }
    String confirmed =
        suspicion.confirmers().isEmpty()
            ? ""
            : ", confirmed by " + String.join(", ", suspicion.confirmers());
    return String.format(
        "declared failed by %s: suspected by %s for %.1f s%s, not refuted",
        claim.from(), suspicion.accuser(), (now - suspicion.started()) / 1000.0, confirmed);
  }
}
