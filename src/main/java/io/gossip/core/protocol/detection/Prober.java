package io.gossip.core.protocol.detection;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.message.Announcement.SeenAt;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Transport;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.LocalHealth;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.membership.Reaper;
import io.gossip.core.protocol.membership.SuspectRule;
import io.gossip.core.protocol.sync.Agreement;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;

/**
 * Probes one member after the other, by the {@link Rotation} or else in a shuffled order (SWIM
 * §4.3): a direct ping, then others and TCP in our place, then suspicion. Lifeguard's health score
 * stretches the wait.
 */
public final class Prober {
  /** So many pauses of one length in a probe are all of it. */
  private static final int MUCH = 4;

  /**
   * A probe that has lasted this many intervals is not extended again. Without a limit, peers that
   * keep stalling would never suspect a dead host.
   */
  private static final int MAX_INTERVALS = 3;

  private final SwimContext core;
  private final Packer packer;
  private final SuspectRule suspectRule;
  private final Reaper reaper;
  private final Streams streams;
  private final Agreement agreement;
  private final Inquests inquests;
  private final Contacts contacts;
  private final BlockedPaths paths;
  private final CutDetector cuts;
  private final Rotation rotation;
  private Entry urgent;
  private Entry previous;
  private Probe probe;
  private int next;

  public Prober(
      SwimContext core,
      Packer packer,
      SuspectRule suspectRule,
      Reaper reaper,
      Streams streams,
      Agreement agreement,
      Inquests inquests,
      Contacts contacts,
      BlockedPaths paths,
      CutDetector cuts) {
    this.cuts = cuts;
    this.paths = paths;
    this.core = core;
    this.packer = packer;
    this.suspectRule = suspectRule;
    this.reaper = reaper;
    this.streams = streams;
    this.agreement = agreement;
    this.inquests = inquests;
    this.contacts = contacts;
    this.rotation = new Rotation(core);
  }

  /** Starts to probe, at a random moment of the first interval so that a group spreads out. */
  public void start(Effects out) {
    long interval = core.config().probing().intervalMillis();
    out.wakeAfter(core.random().nextLong(interval), new Wakeup.ProbeDue());
  }

  public void due(long now, Effects out) {
    out.wakeAfter(core.config().probing().intervalMillis(), new Wakeup.ProbeDue());
    if (probe != null || core.self().leaving()) {
      return;
    }
    Entry target = nextTarget(now);
    if (target != null) {
      begin(now, target, out);
    }
  }

  /** Something has happened to a member: it is probed now, or as soon as the probe has ended. */
  public void atOnce(long now, Entry target, Effects out) {
    if (probe == null && !core.self().leaving()) {
      begin(now, target, out);
    } else {
      urgent = target;
    }
  }

  private Entry nextTarget(long now) {
    Entry first = urgent;
    urgent = null;
    if (first != null && first.present() && first.known()) {
      return first;
    }
    // The shuffled order advances in any case, because its end removes the departed members.
    Entry shuffled = nextShuffled(now);
    Entry inTurn = rotation.next(now);
    return inTurn != null ? inTurn : rotation.avoiding(previous, shuffled);
  }

  private Entry nextShuffled(long now) {
    List<Entry> ring = core.members().ring();
    for (int checked = 0; checked <= core.members().known(); checked++) {
      if (next >= ring.size()) {
        reaper.dropGone(now);
        core.members().shuffle();
        next = 0;
      }
      Entry entry = ring.get(next++);
      if (entry != core.self().entry() && entry.present()) {
        return entry;
      }
    }
    return null;
  }

  private void begin(long now, Entry target, Effects out) {
    long whole = core.health().scale(core.config().probing().intervalMillis());
    previous = target;
    probe = new Probe(core.nextSeqNo(), target, now, core.nanos(), now + whole);
    ping(now, target, out);
    out.wakeAfter(RoundTrips.patience(core, target), new Wakeup.PingLate(probe.seqNo));
    out.wakeAfter(whole, new Wakeup.ProbeOver(probe.seqNo));
  }

  private void ping(long now, Entry target, Effects out) {
    Source source = OwnWord.source(core, target);
    Ping ping = new Ping(probe.seqNo, target.name(), source, OwnWord.withPing(core, now, target));
    if (target.is(MemberState.ALIVE) || !core.config().lifeguard().buddy()) {
      packer.send(ping, target.address(), out);
    } else {
      // Lifeguard's buddy rule: the suspect hears of it with the ping and can refute at once.
      Suspect suspicion = new Suspect(target.incarnation(), target.name(), core.self().name);
      packer.sendAlone(List.of(ping, suspicion), target, out);
    }
  }

  /** The direct ping was not answered: others try in our place, and we try over TCP. */
  public void pingLate(long now, long seqNo, Effects out) {
    if (probe == null || probe.seqNo != seqNo) {
      return;
    }
    out.unanswered(false);
    Entry target = probe.target;
    List<Entry> relays = relays(target);
    probe.askedOthers(now, relays);
    Source source = new Source(core.self().address(), core.self().name);
    for (Entry relay : relays) {
      boolean nack = relay.sendsNacks() && core.config().lifeguard().probe();
      probe.nacksExpected += nack ? 1 : 0;
      packer.send(
          new IndirectPing(seqNo, target.address(), target.name(), nack, source),
          relay.address(),
          out);
    }
    if (core.config().probing().tcpPings() && target.answersTcpPings()) {
      probe.triedTcp(now);
      Source back = OwnWord.source(core, target);
      streams.tcpPing(new Ping(seqNo, target.name(), back, Announcement.PLAIN), target, out);
    }
    out.wakeAfter(core.config().probing().timeoutMillis(), new Wakeup.RelaysLate(seqNo));
  }

  /** No path has led to the target so far, so other members may have been lost with it. */
  public void relaysLate(long now, long seqNo, Effects out) {
    if (probe != null && probe.seqNo == seqNo && !probe.tcpAnswered) {
      cuts.start(now, probe.silent(), out);
    }
  }

  /** Who shall try for us. */
  private List<Entry> relays(Entry target) {
    return core.members()
        .pick(
            core.config().probing().indirectChecks(),
            entry ->
                entry.is(MemberState.ALIVE) && entry != target && entry != core.self().entry());
  }

  /** True if the ack belongs to the probe under way. */
  public boolean acked(long now, Ack ack, MemberAddress from, Effects out) {
    if (probe == null || probe.seqNo != ack.seqNo()) {
      return false;
    }
    double rttMillis = (core.nanos() - probe.startedNanos) / 1e6;
    // A relay's ack carries none of the member's own words, and before it is asked there is none.
    boolean own =
        !probe.asked()
            || from.equals(probe.target.address())
            || !ack.announcement().fields().isEmpty();
    if (own) {
      contacts.heard(probe.target, ack.announcement().announced());
    } else {
      paths.failed(probe.target.address(), Transport.UDP);
    }
    final boolean direct =
        own && !probe.stalled && now - probe.started <= core.config().probing().timeoutMillis();
    if (direct) {
      probe.target.rttMillis(rttMillis);
      RoundTrips.measured(core, probe.target, rttMillis);
      out.measured(probe.target.name(), rttMillis, ack.payload());
      Digest theirs = ack.announcement().field(Digest.class);
      if (theirs != null) {
        agreement.heard(now, probe.target, theirs, out);
      }
      OwnWord.heard(core, now, probe.target.name(), ack.announcement());
      SeenAt seen = ack.announcement().field(SeenAt.class);
      out.mirrored(probe.target.name(), seen == null ? null : seen.address());
      succeed(Way.PING, rttMillis);
    } else {
      succeed(Way.INDIRECT, rttMillis);
    }
    return true;
  }

  public void nacked(long now, long seqNo, MemberAddress from) {
    if (probe != null && probe.seqNo == seqNo) {
      probe.nacked(now, from);
    }
  }

  public void tcpAcked(long seqNo) {
    if (probe != null && probe.seqNo == seqNo) {
      probe.target.mark(Entry.Mark.ACCEPTED, true);
      probe.tcpAnswered = true;
    }
  }

  public void tcpFailed(long now, long seqNo, StreamFailure why, Effects out) {
    if (probe != null && probe.seqNo == seqNo) {
      probe.tcpFailed(now, why);
      if (why == StreamFailure.REFUSED) {
        inquests.begin(now, probe.target, out);
      }
    }
  }

  /** Nobody has heard of the member in time. */
  public void over(long now, long seqNo, Effects out) {
    if (probe == null || probe.seqNo != seqNo) {
      return;
    }
    if (probe.tcpAnswered) {
      paths.failed(probe.target.address(), Transport.UDP);
      succeed(Way.TCP, now - probe.started);
      return;
    }
    if (!probe.address.samePlace(probe.target.address())) {
      probe = null; // the member has moved, and its new address was not probed
      return;
    }
    if (extend(now, out)) {
      return;
    }
    if (!core.health().inTouch(now, probe.started, !agreement.names().isEmpty())
        || (probe.extended && !probe.targetUnchanged())) {
      core.health().adjustScore(1);
      probe = null;
      return;
    }
    // Relays that cannot even say no are a sign that it is us who is slow (Lifeguard §IV-A).
    int missing = probe.nacksExpected - probe.nacks;
    core.health().adjustScore(probe.nacksExpected > 0 ? missing : 1);
    out.unanswered(true);
    Entry target = probe.target;
    List<Attempt> failures = probe.failures(now);
    probe = null;
    if (target.present()) {
      suspectRule.accuse(now, target, failures, out);
    }
    if (core.health().alone(now)) {
      accuseAll(now, out);
    }
  }

  /**
   * Gives the target one more interval if this peer or the target has stalled. The sequence number
   * stays, so an ack that is still in the socket buffer ends the probe.
   */
  private boolean extend(long now, Effects out) {
    LocalHealth health = core.health();
    health.stalled(now, now - probe.endsAt);
    long interval = core.config().probing().intervalMillis();
    boolean doubt = probe.stalled || health.doubtsSilenceOf(now, probe.target.name());
    boolean exhausted = probe.extended && now - probe.started >= MAX_INTERVALS * interval;
    if (!doubt || exhausted || !probe.targetUnchanged()) {
      return false;
    }
    probe.extend(now + interval);
    ping(now, probe.target, out);
    out.wakeAfter(interval, new Wakeup.ProbeOver(probe.seqNo));
    return true;
  }

  /** The silence is everybody's: to probe one after the other would tell nothing new. */
  private void accuseAll(long now, Effects out) {
    // It stands for the discarded probes, so that a minority's wait counts from the first of them.
    long since = core.health().heardAt();
    Attempt pings = new Attempt(since, Way.PING, "", Outcome.SILENT, (double) (now - since));
    for (Entry entry : List.copyOf(core.members().ring())) {
      if (entry != core.self().entry() && entry.is(MemberState.ALIVE)) {
        suspectRule.accuse(now, entry, List.of(pings), out);
      }
    }
  }

  /**
   * We have stood still: if it took much of the probe's time, what has not come meanwhile says
   * nothing about the target.
   */
  public void stoodStill(long millis) {
    if (probe != null && MUCH * millis >= probe.endsAt - probe.started) {
      probe.stalled = true;
    }
  }

  /** An answer during a suspicion is evidence too. */
  private void succeed(Way way, double millis) {
    Suspicion suspicion = probe.target.suspicion();
    if (suspicion != null) {
      suspicion.note(List.of(new Attempt(probe.started, way, "", Outcome.ANSWERED, millis)));
    }
    core.health().adjustScore(-1);
    probe = null;
  }
}
