package io.gossip.core.protocol.detection;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.RefusalAsked;
import io.gossip.core.message.Announcement.RefusalSeen;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.detection.Witnesses.Witness;
import io.gossip.core.protocol.membership.DeadRule;
import io.gossip.core.protocol.membership.RejectedPorts;
import io.gossip.core.protocol.membership.SuspectRule;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Newest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks for evidence that a member's process is gone, so that nobody need wait for it: its ping is
 * not answered, its port refuses twice although it accepted before, another announced peer finds
 * the same, and none of the {@link Witnesses} reaches it. Whoever is merely silent gets the
 * ordinary suspicion.
 */
public final class Inquests {
  private static final int MAX_RUNNING = 32;

  /** What is not clear so long after the ping was late is a matter for the ordinary probe. */
  private static final long LIMIT_MILLIS = 1_000;

  /** Sequence numbers of indirect pings that are remembered, so that late acks are expected. */
  private static final int MAX_RELAYED = 512;

  /** Those who watch a member know its port. */
  static final int WATCHERS = 2;

  private final SwimContext core;
  private final Streams streams;
  private final SuspectRule suspectRule;
  private final DeadRule deadRule;
  private final Map<String, Inquest> running = new LinkedHashMap<>();
  private final Map<Long, Inquest> relayed = Newest.added(MAX_RELAYED);
  private final RejectedPorts rejected;
  private long number;

  public Inquests(
      SwimContext core,
      Streams streams,
      SuspectRule suspectRule,
      DeadRule deadRule,
      RejectedPorts rejected) {
    this.rejected = rejected;
    this.core = core;
    this.streams = streams;
    this.suspectRule = suspectRule;
    this.deadRule = deadRule;
  }

  /** A probe that still runs has found that a member's port refuses. */
  void begin(long now, Entry target, Effects out) {
    Inquest inquest = open(now, target, out);
    if (inquest != null) {
      inquest.ours = true;
      ask(now, inquest, out);
    }
  }

  /**
   * Something else speaks for it that a member is gone.
   *
   * @param reason what that is
   * @param closed whether its host has closed a connection in an orderly way
   * @return false if it is no case for us: the ordinary probe has to do at once
   */
  boolean begin(long now, Entry target, Attempt reason, boolean closed, Effects out) {
    Inquest inquest = open(now, target, out);
    if (inquest == null) {
      return false;
    }
    inquest.ours = true;
    inquest.unprobed = true;
    inquest.closed |= closed;
    inquest.note(List.of(reason));
    ask(now, inquest, out);
    return true;
  }

  /** Another asks what we find; true if it is answered later. */
  public boolean asked(
      long now, long seqNo, MemberAddress back, Entry asker, RefusalAsked about, Effects out) {
    Entry target = core.members().get(about.member());
    boolean known = target != null && target.incarnation() == about.incarnation();
    boolean fit = known && asker != null && core.isConfirmedPeer(asker) && asker != target;
    if (fit && target.is(MemberState.DEAD)) {
      tellDeath(target, seqNo, back, out);
      return true;
    }
    if (fit && !rejected.trusted(now, target.name())) {
      Ack objection = new Ack(seqNo, Bytes.NIL, Announcement.of(new RefusalSeen(false, false)));
      out.sendPacket(back, List.of(core.encoder().encode(objection)), false);
      return true;
    }
    Inquest inquest = fit && target != core.self().entry() ? open(now, target, out) : null;
    if (inquest == null || inquest.askers.size() >= MAX_RUNNING) {
      return false;
    }
    inquest.askers.add(new Inquest.Asker(back, seqNo));
    decide(now, inquest, out);
    return true;
  }

  /** Whoever asks has missed what we know already. */
  private void tellDeath(Entry dead, long seqNo, MemberAddress back, Effects out) {
    Announcement seen = Announcement.of(new RefusalSeen(true, dead.is(Entry.Mark.ACCEPTED)));
    Dead claim = deadRule.declaration(dead);
    out.sendPacket(
        back,
        List.of(
            core.encoder().encode(claim), core.encoder().encode(new Ack(seqNo, Bytes.NIL, seen))),
        false);
  }

  private Inquest open(long now, Entry target, Effects out) {
    if (!core.config().detection().evidence() || !target.present() || core.self().leaving()) {
      return null;
    }
    if (rejected.behindFirewall(target.name())) {
      return null;
    }
    Inquest known = running.get(target.name());
    if (known != null && known.holds(target)) {
      return known;
    }
    if (running.size() >= MAX_RUNNING) {
      return null;
    }
    long patience = RoundTrips.patience(core, target);
    long shortest = RoundTrips.shortestPatience(core);
    Inquest inquest = new Inquest(++number, target, now, core.nextSeqNo(), patience, shortest);
    running.put(target.name(), inquest);
    Ping ping = new Ping(inquest.pingSeqNo, target.name(), Source.NONE, Announcement.PLAIN);
    out.sendPacket(target.address(), List.of(core.encoder().encode(ping)), false);
    connect(now, inquest, out);
    out.wakeAfter(patience, new Wakeup.InquestDue(inquest.name, inquest.number));
    out.wakeAfter(patience + limitMillis(), new Wakeup.InquestDue(inquest.name, inquest.number));
    return inquest;
  }

  /** Long enough for the nack of a Serf agent, which comes after the probe timeout. */
  private long limitMillis() {
    return Math.max(LIMIT_MILLIS, core.config().probing().timeoutMillis() + LIMIT_MILLIS / 2);
  }

  private void connect(long now, Inquest inquest, Effects out) {
    inquest.connecting(now);
    Source source = OwnWord.source(core, core.members().get(inquest.name));
    Ping ping = new Ping(inquest.pingSeqNo, inquest.name, source, Announcement.PLAIN);
    streams.open(Streams.Purpose.INQUEST, inquest.address, inquest.number, ping, out);
  }

  /** A step of time; returns a member of which nothing is clear, for the ordinary probe. */
  public Entry due(long now, Wakeup.InquestDue wakeup, Effects out) {
    Inquest inquest = running.get(wakeup.node());
    if (inquest == null || inquest.number != wakeup.number()) {
      return null;
    }
    if (inquest.connectDue(now)) {
      connect(now, inquest, out);
    }
    remind(now, inquest, out);
    decide(now, inquest, out);
    if (now - inquest.started < inquest.patience + limitMillis()
        || running.get(inquest.name) != inquest) {
      return null;
    }
    end(inquest, false, out);
    Entry entry = core.members().get(inquest.name);
    return inquest.unprobed && inquest.holds(entry) ? entry : null;
  }

  /** The port refused. */
  public void refused(long now, long inquestNumber, Effects out) {
    Inquest inquest = numbered(inquestNumber);
    if (inquest == null) {
      return;
    }
    if (inquest.holds(core.members().get(inquest.name))) {
      rejected.refused(now, inquest.name, inquest.address);
    }
    if (inquest.closed) {
      core.health().exitObserved(now);
    }
    if (inquest.refused(now)) {
      out.wakeAfter(Inquest.BETWEEN_CONNECTS, new Wakeup.InquestDue(inquest.name, inquest.number));
      ask(now, inquest, out);
    } else if (inquest.left(now) > 0) {
      out.wakeAfter(inquest.left(now), new Wakeup.InquestDue(inquest.name, inquest.number));
    }
    decide(now, inquest, out);
  }

  /** The port accepted, and nobody answered: it is tried again. */
  public void broke(long now, long inquestNumber, Effects out) {
    Inquest inquest = numbered(inquestNumber);
    if (inquest != null && inquest.broke(now)) {
      out.wakeAfter(Inquest.BETWEEN_CONNECTS, new Wakeup.InquestDue(inquest.name, inquest.number));
    }
  }

  /** Somebody answered at the port: the process lives. */
  public void connected(long inquestNumber, Effects out) {
    Inquest inquest = numbered(inquestNumber);
    if (inquest != null) {
      end(inquest, false, out);
    }
  }

  /** The member has acked a ping over TCP. */
  public void accepted(MemberAddress address) {
    rejected.accepted(address);
  }

  /** A port behind a firewall still refuses. */
  public void refusedAgain(long now, MemberAddress address) {
    rejected.refusedAgain(now, address);
  }

  /** Somebody answered at this port for the first time. */
  public void met(MemberAddress address) {
    for (Entry entry : core.members().ring()) {
      if (entry.address().equals(address)) {
        entry.mark(Entry.Mark.ACCEPTED, true);
      }
    }
  }

  /** True if the ack belongs to an inquest: the member's own, or another's answer. */
  public boolean acked(long now, Ack ack, Effects out) {
    for (Inquest inquest : running.values()) {
      if (inquest.pingSeqNo == ack.seqNo()) {
        end(inquest, false, out);
        return true;
      }
    }
    Inquest reached = relayed.get(ack.seqNo());
    if (reached != null) {
      if (running.get(reached.name) == reached) {
        end(reached, false, out);
        rejected.reached(now, reached.name, out);
      }
      return true;
    }
    for (Inquest inquest : running.values()) {
      Witness witness = inquest.witnesses == null ? null : inquest.witnesses.asked(ack.seqNo());
      if (witness != null) {
        responded(now, inquest, witness, ack.announcement().field(RefusalSeen.class), out);
        return true;
      }
    }
    return false;
  }

  private void responded(
      long now, Inquest inquest, Witness witness, RefusalSeen seen, Effects out) {
    if (seen == null) {
      // It does not confirm crashes, or knows another incarnation. Its nack has to do.
      witness.checksPort = false;
      return;
    }
    inquest.witnesses.responded(witness);
    if (seen.refused()) {
      inquest.confirmed(now, witness.name);
      inquest.accepted |= seen.accepted();
      decide(now, inquest, out);
    } else {
      inquest.contradicted = true;
    }
  }

  /** A relay has had no response to an indirect ping. */
  public void nacked(long now, long seqNo, Effects out) {
    Inquest inquest = relayed.get(seqNo);
    if (inquest != null && inquest.witnesses.nacked(seqNo)) {
      decide(now, inquest, out);
    }
  }

  private Inquest numbered(long wanted) {
    for (Inquest inquest : running.values()) {
      if (inquest.number == wanted) {
        return inquest;
      }
    }
    return null;
  }

  /** Asks the others once the port has refused, if the verdict is ours to give. */
  private void ask(long now, Inquest inquest, Effects out) {
    Entry target = core.members().get(inquest.name);
    if (!inquest.ours
        || !inquest.refusedOnce()
        || inquest.witnesses != null
        || !inquest.holds(target)) {
      return;
    }
    inquest.witnesses = new Witnesses(core, target, out);
    inquest.witnesses.relaySeqNos().forEach(seqNo -> relayed.put(seqNo, inquest));
    out.wakeAfter(inquest.remindAfter(now), new Wakeup.InquestDue(inquest.name, inquest.number));
  }

  /** Asks silent witnesses again, and checks whether they have crashed as well. */
  private void remind(long now, Inquest inquest, Effects out) {
    if (!inquest.reminderDue(now) || inquest.witnesses.pending().isEmpty()) {
      return;
    }
    inquest.witnesses.askAgain(out);
    inquest.witnesses.pending().forEach(witness -> open(now, witness, out));
    out.wakeAfter(inquest.remindAfter(now), new Wakeup.InquestDue(inquest.name, inquest.number));
  }

  private void decide(long now, Inquest inquest, Effects out) {
    if (!inquest.complete(now) || running.get(inquest.name) != inquest) {
      return;
    }
    answer(inquest, true, out);
    if (running.values().stream().anyMatch(each -> each.ours)
        && nobodyElse(now, core.members().get(inquest.name))) {
      // The peers that monitor the crashed witnesses have crashed too, so no one else reports them.
      for (Inquest each : running.values()) {
        each.ours = true;
        ask(now, each, out);
      }
    }
    // It may be a witness in other inquests, which then need not wait for it.
    for (Inquest each : List.copyOf(running.values())) {
      conclude(now, each, out);
    }
  }

  private void conclude(long now, Inquest inquest, Effects out) {
    if (!inquest.complete(now) || running.get(inquest.name) != inquest) {
      return;
    }
    answer(inquest, true, out);
    Entry entry = core.members().get(inquest.name);
    if (!inquest.holds(entry)) {
      end(inquest, false, out);
    } else if (inquest.ours
        && inquest.accepted
        && proven(now, inquest, entry)
        && core.health().withinCrashLimit(now, refusingBesides(inquest))) {
      end(inquest, true, out);
      judge(now, entry, inquest, out);
    }
  }

  /** Whether everyone who could still reach the member has been heard, and none does. */
  private boolean proven(long now, Inquest inquest, Entry entry) {
    return inquest.witnesses != null
        && !inquest.contradicted
        && rejected.trusted(now, inquest.name)
        && inquest.witnesses.pending().stream().allMatch(witness -> refuses(now, witness))
        && (inquest.confirmed() || nobodyElse(now, entry));
  }

  private int refusingBesides(Inquest inquest) {
    int count = 0;
    for (Inquest other : running.values()) {
      boolean refusing = other.refusedOnce() && other.holds(core.members().get(other.name));
      count += refusing && other.number != inquest.number ? 1 : 0;
    }
    return count;
  }

  private boolean refuses(long now, Entry member) {
    Inquest about = running.get(member.name());
    return about != null
        && about.complete(now)
        && about.holds(member)
        && rejected.trusted(now, member.name());
  }

  private void judge(long now, Entry entry, Inquest inquest, Effects out) {
    List<Attempt> attempts = inquest.attempts(now);
    if (deadRule.convict(now, entry, inquest.started, attempts, out)) {
      return;
    }
    // We may not have read the answer yet that came while we stood still: once more, awake.
    boolean awake = !core.health().stalledSince(now, inquest.started);
    Inquest again = awake || inquest.again ? null : open(now, entry, out);
    if (again == null) {
      suspectRule.accuse(now, entry, attempts, out);
    } else {
      again.again = true;
      again.ours = true;
      again.unprobed = true;
    }
  }

  /** Whether there is nobody to ask: of few members all others may have been killed at once. */
  private boolean nobodyElse(long now, Entry target) {
    for (Entry entry : core.members().ring()) {
      if (entry != target && core.isPeer(entry) && !refuses(now, entry)) {
        return false;
      }
    }
    return true;
  }

  private void end(Inquest inquest, boolean refused, Effects out) {
    answer(inquest, refused, out);
    running.remove(inquest.name);
  }

  private void answer(Inquest inquest, boolean refused, Effects out) {
    for (Inquest.Asker asker : inquest.askers) {
      RefusalSeen seen = new RefusalSeen(refused, inquest.accepted);
      Ack ack = new Ack(asker.seqNo(), Bytes.NIL, Announcement.of(seen));
      out.sendPacket(asker.back(), List.of(core.encoder().encode(ack)), false);
    }
    inquest.askers.clear();
  }
}
