package io.gossip.core.protocol.membership;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.LEFT;
import static io.gossip.member.MemberState.SUSPECT;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Dead;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Run;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Versions;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.LocalHealth;
import io.gossip.core.protocol.context.Maintenance;
import io.gossip.core.protocol.context.MemberSignatures;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.membership.Compatibility.Mismatch;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Self;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import io.gossip.member.internal.Newest;
import java.util.List;
import java.util.Map;

/**
 * What a claim "this member is alive, here, with this metadata" changes (memberlist §11, alive).
 * Only a newer incarnation revives.
 */
public final class AliveRule {
  /** More at a time than come back without their memory in any honest group. */
  private static final int MAX_TOLD = 1024;

  private final SwimContext core;
  private final Refutation refutation;
  private final AddressCheck addressCheck;
  private final Reaper reaper;
  private final Maintenance maintenance;
  private final Contacts contacts;
  private final ClaimVerifier claimVerifier;
  private final RejectedPorts rejectedPorts;
  private final RunRule runRule;

  /** When members were last told what we hold about them, so that stale claims cost few packets. */
  private final Map<String, Long> told = Newest.added(MAX_TOLD);

  /** The member that last returned from a failure, and when. */
  private String returned = "";

  private long returnedAt = Long.MIN_VALUE;

  public AliveRule(
      SwimContext core,
      Refutation refutation,
      AddressCheck addressCheck,
      Reaper reaper,
      Maintenance maintenance,
      Contacts contacts,
      ClaimVerifier claimVerifier,
      RejectedPorts rejectedPorts) {
    this.rejectedPorts = rejectedPorts;
    this.claimVerifier = claimVerifier;
    this.contacts = contacts;
    this.maintenance = maintenance;
    this.core = core;
    this.refutation = refutation;
    this.addressCheck = addressCheck;
    this.reaper = reaper;
    this.runRule = new RunRule(core);
  }

  public RunRule runRule() {
    return runRule;
  }

  public void apply(long now, Alive claim, MemberAddress from, Effects out) {
    if (core.self().is(claim.node()) && core.self().leaving()) {
      return;
    }
    Refusal refusal = Plausibility.of(claim, core.members().get(claim.node()));
    if (refusal != null) {
      out.refused(refusal, from);
      return;
    }
    if (foreign(claim, from, out)) {
      return;
    }
    Entry entry = core.members().get(claim.node());
    if (entry == null) {
      entry = newcomer(now, claim, from, out);
    } else if (core.signatures().on() && !core.self().is(claim.node())) {
      entry = signed(now, claim, entry, from, out) ? entry : null;
    }
    if (entry != null) {
      compare(now, claim, entry, from, out);
    }
  }

  /** Whether the usual rules decide on what is said of one who is known. */
  private boolean signed(long now, Alive claim, Entry entry, MemberAddress from, Effects out) {
    Identity said = core.identity(claim, entry.versions());
    boolean news =
        !sameContent(said, entry.identity())
            || entry.present() && maintenance.news(now, claim, entry);
    boolean newer = claim.incarnation() > entry.incarnation();
    boolean moved = !entry.address().samePlace(claim.address());
    if (!news
        && claim.incarnation() == entry.incarnation()
        && entry.identity().signature().missing()) {
      // A plain peer had told of it, without its key.
      entry.identity(said.withRun(entry.identity().run()));
    }
    MemberSignatures.Verdict verdict = core.signatures().of(now, claim, said, entry, news);
    if (verdict == MemberSignatures.Verdict.TRUE) {
      accept(now, claim, entry, from, out);
    } else if (verdict == MemberSignatures.Verdict.REFUSED && (newer || moved)) {
      out.refused(Refusal.UNSIGNED, from);
      if (!entry.present()) {
        tellWhatWeHold(now, claim, entry, out);
      }
      if (newer) {
        claimVerifier.ask(now, claim, out);
      }
    } else {
      return true;
    }
    return false;
  }

  /** A claim about us is refuted, whatever it says. */
  private boolean foreign(Alive claim, MemberAddress from, Effects out) {
    Self self = core.self();
    Mismatch mismatch =
        self.is(claim.node())
            ? null
            : Compatibility.between(self.name, self.versions, claim.node(), claim.versions());
    if (mismatch != null) {
      mismatch.report(from, out);
    }
    return mismatch != null;
  }

  /** Accepts a member at a new address although its old one was taken for alive. */
  public void takeOver(long now, Alive claim, Effects out) {
    Entry entry = core.members().get(claim.node());
    if (entry != null && claim.incarnation() > entry.incarnation()) {
      accept(now, claim, entry, null, out);
    }
  }

  private Entry newcomer(long now, Alive claim, MemberAddress from, Effects out) {
    if (core.members().full() && !reaper.makeRoom(now, out)) {
      out.refused(Refusal.TABLE_FULL, from);
      return null;
    }
    Identity said = core.identity(claim, Bytes.EMPTY);
    if (!core.signatures().welcomes(claim, said)) {
      out.refused(Refusal.UNSIGNED, from);
      return null;
    }
    Entry entry = core.members().create(said);
    entry.since(now);
    return entry;
  }

  private void compare(long now, Alive claim, Entry entry, MemberAddress from, Effects out) {
    boolean moved = !entry.address().samePlace(claim.address());
    boolean takeover = moved && reclaimable(now, entry);
    if (moved
        && !takeover
        && core.moves().outdated(entry.name(), claim.address(), claim.incarnation())) {
      out.refused(Refusal.STALE, from);
    } else if (moved && !takeover) {
      conflict(claim, entry, from, out);
    } else if (core.self().is(claim.node())) {
      aboutUs(now, claim, entry, from, out);
    } else if (claim.incarnation() > entry.incarnation() || takeover) {
      accept(now, claim, entry, from, out);
    } else if (!entry.present()) {
      out.refused(Refusal.STALE, from);
      tellWhatWeHold(now, claim, entry, out);
    } else {
      runRule.repeated(now, claim, entry, from, out);
    }
  }

  /** A name is free again once its owner left, or has been dead for a while. */
  private boolean reclaimable(long now, Entry entry) {
    long reclaim = core.config().memory().reclaimMillis();
    return entry.is(LEFT) || (entry.is(DEAD) && reclaim > 0 && now - entry.since() > reclaim);
  }

  private void conflict(Alive claim, Entry entry, MemberAddress from, Effects out) {
    out.refused(Refusal.CONFLICT, from);
    if (core.self().is(claim.node())) {
      core.self().contested(true);
      addressCheck.checkRival(claim.address(), out);
    } else {
      addressCheck.start(claim, entry, out);
    }
  }

  private void aboutUs(long now, Alive claim, Entry own, MemberAddress from, Effects out) {
    if (claim.incarnation() < own.incarnation()) {
      return;
    }
    boolean same =
        claim.incarnation() == own.incarnation()
            && claim.meta().equals(own.meta())
            && claim.versions().equals(own.versions())
            && !Run.of(claim).differsFrom(core.self().run());
    if (!same) {
      String reason =
          "refuted conflicting information about itself at incarnation " + claim.incarnation();
      refutation.refute(now, claim.incarnation(), reason, Evidence.of("", from), out);
    }
  }

  private void accept(long now, Alive claim, Entry entry, MemberAddress from, Effects out) {
    final MemberState before = entry.state();
    final boolean changed = !entry.meta().equals(claim.meta());
    final boolean moved = !entry.address().samePlace(claim.address());
    final boolean restarted = entry.shown() && Run.of(claim).differsFrom(entry.identity().run());
    final MemberAddress oldAddress = entry.address();
    final Evidence evidence = core.evidence(entry, entry.name(), from, entry.suspicion());
    rejectedPorts.announced(
        now, entry, claim.incarnation(), moved || before == LEFT, before != ALIVE);
    if (before == SUSPECT && !causedByAnother(now, entry)) {
      core.recordFlap(now, entry, false);
    }
    if (moved) {
      core.moves().record(entry, claim.address());
    }
    entry.suspicion(null);
    if (entry.shown() && (before == SUSPECT || before == DEAD)) {
      entry.cameBack(now);
    }
    core.members().claimed(entry, claim.incarnation(), said(now, claim, entry));
    contacts.claimed(entry, claim, from, !before.present(), out);
    final boolean away = maintenance.heard(now, claim, entry, out);
    core.broadcast(entry.name(), claim);
    core.members().become(entry, ALIVE, now);
    core.members().enter(entry);
    if (moved) {
      entry.mark(Entry.Mark.ACCEPTED, false);
    }
    String where = moved ? "moved from " + oldAddress + " to " + entry.address() : "";
    String news = away ? awayNews(entry) : where;
    announce(now, entry, before, changed || moved || away, restarted, news, evidence, out);
  }

  /** With the signature that is held, if the claim tells nothing that it does not cover. */
  private Identity said(long now, Alive claim, Entry entry) {
    Identity said = core.identity(claim, entry.versions());
    Signature held = entry.identity().signature();
    boolean covered =
        !held.missing()
            && !held.parting()
            && sameContent(said, entry.identity())
            && !maintenance.news(now, claim, entry);
    Run run = said.run().known() ? said.run() : entry.identity().run();
    return (covered ? entry.identity() : said).withRun(run);
  }

  private static String awayNews(Entry entry) {
    return entry.awayUntil() > 0 ? "started maintenance" : "ended maintenance";
  }

  private void announce(
      long now,
      Entry entry,
      MemberState before,
      boolean changed,
      boolean restarted,
      String where,
      Evidence evidence,
      Effects out) {
    boolean newcomer = !entry.shown() || before == LEFT;
    if (!entry.shown() || before == LEFT || before == DEAD) {
      core.members().leaving(entry, false);
    }
    core.members().show(entry, true);
    String restart = join(EventReasons.RESTARTED, where);
    if (newcomer) {
      publish(now, MemberEventType.JOIN, entry, restarted ? restart : where, evidence, out);
    } else if (before == DEAD) {
      core.recordFlap(now, entry, true);
      returned = entry.name();
      returnedAt = now;
      String reason = restarted ? restart : join("is back", where);
      publish(now, MemberEventType.ALIVE, entry, reason, evidence, out);
    } else if (before == SUSPECT) {
      String reason = restarted ? restart : join("refuted a suspicion", where);
      publish(now, MemberEventType.ALIVE, entry, reason, evidence, out);
      if (changed) {
        publish(now, MemberEventType.UPDATE, entry, where, evidence, out);
      }
    } else if (changed || restarted) {
      publish(now, MemberEventType.UPDATE, entry, restarted ? restart : where, evidence, out);
    }
  }

  /**
   * Whether a refuted suspicion stems from another member's outage. A member that was cut off
   * suspects everyone, and spreads that when it returns.
   */
  private boolean causedByAnother(long now, Entry entry) {
    LocalHealth health = core.health();
    Suspicion suspicion = entry.suspicion();
    if (suspicion == null) {
      return false;
    }
    Entry accuser = core.members().get(suspicion.accuser());
    boolean accuserWasOut =
        accuser == core.self().entry()
            ? health.isolated(now) || health.beganInIsolation(suspicion)
            : accuser != null && !accuser.is(ALIVE);
    return accuserWasOut
        || !returned.equals(entry.name()) && now < returnedAt + health.shortestSuspicionMillis();
  }

  private static String join(String what, String where) {
    return where.isEmpty() ? what : what + ", " + where;
  }

  private static void publish(
      long now, MemberEventType type, Entry entry, String reason, Evidence evidence, Effects out) {
    out.changed(new MemberChange(type, entry.record(now), reason, evidence));
  }

  /**
   * A member that restarted without its memory claims an incarnation that is dead here. It is told
   * so at the address it names: if it lives, it rises above it; if not, nobody hears it.
   */
  private void tellWhatWeHold(long now, Alive claim, Entry entry, Effects out) {
    long pause = core.config().probing().intervalMillis();
    Long toldAt = told.get(entry.name());
    if (toldAt != null && now - toldAt < pause) {
      return;
    }
    told.put(entry.name(), now);
    boolean dead = entry.is(DEAD) && claim.announcement().announced();
    GossipMessage held =
        dead
            ? new Dead(entry.incarnation(), entry.name(), core.self().name)
            : new Suspect(entry.incarnation(), entry.name(), core.self().name);
    boolean checksummed = Versions.takesChecksum(claim.versions());
    out.sendPacket(claim.address(), List.of(core.encoder().encode(held)), checksummed);
  }

  /** Whether two identities have the same content, ignoring their signatures. */
  private static boolean sameContent(Identity one, Identity other) {
    return one.address().equals(other.address())
        && one.meta().equals(other.meta())
        && one.versions().equals(other.versions());
  }
}
