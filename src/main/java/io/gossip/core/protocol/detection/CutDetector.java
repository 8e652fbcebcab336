package io.gossip.core.protocol.detection;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.membership.SuspectRule;
import io.gossip.core.protocol.sync.Agreement;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds all members that were lost together. While several members are missing, each peer sweeps
 * its part of the ring: it pings its successors until as many have responded as a suspicion needs
 * accusers, and probes the silent ones in parallel. Each lost member is therefore probed at once by
 * its nearest surviving predecessors, however many members are lost.
 *
 * <p>As in Rapid (USENIX ATC 2018), fixed observers report on each member, and a low watermark
 * separates a cut from noise. Unlike in Rapid, a report is only an ordinary suspicion, which runs
 * its full time and can be refuted.
 */
public final class CutDetector {
  /** The low watermark. A single missing member is left to the ordinary probes. */
  private static final int MIN_MISSING = 2;

  private static final int MAX_SUCCESSORS = 128;

  /** Each probe opens a TCP connection. The next sweep probes the remaining members. */
  private static final int MAX_PROBES = 32;

  /** A sweep widens at most this often within a probe timeout. */
  private static final int STEPS_PER_TIMEOUT = 5;

  private final SwimContext context;
  private final Packer packer;
  private final Streams streams;
  private final SuspectRule suspectRule;
  private final Inquests inquests;
  private final Agreement agreement;
  private @Nullable Sweep sweep;

  public CutDetector(
      SwimContext context,
      Packer packer,
      Streams streams,
      SuspectRule suspectRule,
      Inquests inquests,
      Agreement agreement) {
    this.context = context;
    this.packer = packer;
    this.streams = streams;
    this.suspectRule = suspectRule;
    this.inquests = inquests;
    this.agreement = agreement;
  }

  /** Starts a sweep if several members are missing. Called after every input. */
  public void settle(long now, Effects out) {
    if (sweep == null && missing(now) >= MIN_MISSING && !context.health().isolated(now)) {
      start(now, List.of(), out);
    }
  }

  /**
   * Starts a sweep, unless one is running or this peer distrusts its own timeouts.
   *
   * @param leads members that have just failed to respond
   */
  void start(long now, List<Entry> leads, Effects out) {
    if (sweep == null
        && context.config().detection().watchers() > 0
        && !context.self().leaving()
        && !context.self().refused()
        && context.health().trustsTimeouts(now, viewsDiffer())) {
      List<Entry> successors = Ring.presentSuccessors(context, MAX_SUCCESSORS);
      List<Entry> all = Stream.concat(leads.stream(), accused()).toList();
      sweep = new Sweep(successors, all, Math.max(0, suspectRule.confirmations()) + 1);
      due(now, out);
    }
  }

  /** When a partition heals, nearer successors respond, but the accused must still be told. */
  private Stream<Entry> accused() {
    return context.members().ring().stream()
        .filter(member -> member.suspicion() != null)
        .filter(member -> member.suspicion().raisedBy(context.self().name))
        .limit(MAX_SUCCESSORS);
  }

  /** Takes the next step: widens the sweep, probes the silent members, or suspects them. */
  public void due(long now, Effects out) {
    Sweep running = sweep;
    if (running == null) {
      return;
    }
    if (running.endsAt != Long.MAX_VALUE) {
      sweep = null;
      accuse(now, running, out);
      return;
    }
    List<Entry> next = running.widen();
    if (next.isEmpty()) {
      long interval = context.config().probing().intervalMillis();
      running.endsAt = now + interval;
      probeSilent(now, running, out);
      out.wakeAfter(interval, new Wakeup.SweepDue());
      return;
    }
    long patience = context.config().probing().timeoutMillis() / STEPS_PER_TIMEOUT;
    for (Entry member : next) {
      ping(running, member, out);
      patience = Math.max(patience, RoundTrips.patience(context, member));
    }
    out.wakeAfter(patience, new Wakeup.SweepDue());
  }

  /** Returns whether the ack belongs to the running sweep. */
  public boolean acked(long seqNo) {
    return sweep != null && sweep.acked(seqNo);
  }

  public void nacked(long now, long seqNo, MemberAddress from) {
    Probe probe = probe(seqNo);
    if (probe != null) {
      probe.nacked(now, from);
    }
  }

  public void tcpFailed(long now, long seqNo, StreamFailure why, Effects out) {
    Probe probe = probe(seqNo);
    if (probe != null) {
      probe.tcpFailed(now, why);
      if (why == StreamFailure.REFUSED) {
        inquests.begin(now, probe.target, out);
      }
    }
  }

  private @Nullable Probe probe(long seqNo) {
    return sweep == null ? null : sweep.probes.get(seqNo);
  }

  /** A suspect is told of the suspicion, so that it refutes as soon as it is reachable again. */
  private long ping(Sweep running, Entry member, Effects out) {
    long seqNo = context.nextSeqNo();
    running.pinged(seqNo, member);
    List<GossipMessage> messages = new ArrayList<>(List.of(plainPing(seqNo, member)));
    if (member.is(MemberState.SUSPECT)) {
      messages.add(new Suspect(member.incarnation(), member.name(), context.self().name));
    }
    packer.sendAlone(messages, member, out);
    return seqNo;
  }

  private Ping plainPing(long seqNo, Entry member) {
    return new Ping(seqNo, member.name(), OwnWord.source(context, member), Announcement.PLAIN);
  }

  private void probeSilent(long now, Sweep running, Effects out) {
    List<Entry> silent = running.silent();
    List<Entry> responders = running.responders().stream().filter(Entry::sendsNacks).toList();
    if (!responders.isEmpty() && isCut(now, silent)) {
      silent.stream()
          .filter(this::needsAccuser)
          .limit(MAX_PROBES)
          .forEach(member -> probe(now, running, member, responders, out));
    }
  }

  private boolean needsAccuser(Entry member) {
    Suspicion suspicion = member.suspicion();
    return suspicion == null || suspicion.wouldCount(context.self().name);
  }

  /** An ordinary probe, with the responders as additional relays. Only they are asked for nacks. */
  private void probe(long now, Sweep running, Entry target, List<Entry> responders, Effects out) {
    long seqNo = ping(running, target, out);
    Probe probe = new Probe(seqNo, target, now, context.nanos(), running.endsAt);
    running.probes.put(seqNo, probe);
    probe.askedOthers(now, responders);
    probe.nacksExpected = responders.size();
    List<Entry> relays = new ArrayList<>(responders);
    relays.addAll(
        context
            .members()
            .pick(
                context.config().probing().indirectChecks(),
                other ->
                    other.is(MemberState.ALIVE)
                        && other != target
                        && other != context.self().entry()
                        && !responders.contains(other)));
    Source source = new Source(context.self().address(), context.self().name);
    for (Entry relay : relays) {
      boolean nack = responders.contains(relay);
      IndirectPing request = new IndirectPing(seqNo, target.address(), target.name(), nack, source);
      packer.send(request, relay.address(), out);
    }
    if (context.config().probing().tcpPings() && target.answersTcpPings()) {
      probe.triedTcp(now);
      streams.tcpPing(plainPing(seqNo, target), target, out);
    }
  }

  /**
   * Lifeguard lengthens a probe when relays are silent, because the fault may be local. These
   * relays are known to be reachable, so a majority of nacks replaces the longer wait.
   */
  private void accuse(long now, Sweep ended, Effects out) {
    if (!isCut(now, ended.silent())) {
      return;
    }
    for (Probe probe : ended.probes.values()) {
      Entry target = probe.target;
      if (!ended.hasResponded(target)
          && 2 * probe.nacks > probe.nacksExpected
          && probe.targetUnchanged()
          && context
              .health()
              .maySuspect(now, target.name(), probe.started, probe.endsAt, viewsDiffer())) {
        suspectRule.accuse(now, target, probe.failures(now), out);
      }
    }
  }

  private boolean isCut(long now, List<Entry> silent) {
    long unsuspected = silent.stream().filter(member -> member.is(MemberState.ALIVE)).count();
    return missing(now) + unsuspected >= MIN_MISSING;
  }

  /** The members that are suspected or have just crashed. */
  private int missing(long now) {
    return context.members().count(MemberState.SUSPECT) + context.health().recentCrashes(now);
  }

  private boolean viewsDiffer() {
    return !agreement.names().isEmpty();
  }
}
