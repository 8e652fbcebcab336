package io.gossip.core.protocol.detection;

import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;

/** One probe under way: what was tried and what has come of it so far. */
final class Probe {
  final long seqNo;
  final Entry target;
  final MemberAddress address;
  private final long incarnation;
  final long started;
  final long startedNanos;
  long endsAt;
  boolean extended;

  /** Whether this peer has stalled for much of the time since the start or the last extension. */
  boolean stalled;

  int nacksExpected;
  int nacks;
  boolean tcpAnswered;
  private final List<Relay> relays = new ArrayList<>();
  private long askedAt = -1;
  private boolean tcpTried;
  private Outcome tcpOutcome = Outcome.SILENT;
  private long tcpEnded = -1;

  private static final class Relay {
    final Entry entry;
    long nackedAt = -1;

    Relay(Entry entry) {
      this.entry = entry;
    }
  }

  Probe(long seqNo, Entry target, long started, long startedNanos, long endsAt) {
    this.seqNo = seqNo;
    this.target = target;
    this.address = target.address();
    this.incarnation = target.incarnation();
    this.started = started;
    this.startedNanos = startedNanos;
    this.endsAt = endsAt;
  }

  void extend(long until) {
    endsAt = until;
    extended = true;
    stalled = false;
  }

  /** Others are asked now to try in our place. */
  void askedOthers(long now, List<Entry> others) {
    askedAt = now;
    others.forEach(other -> relays.add(new Relay(other)));
  }

  /** Whether others were asked, or TCP: an ack may then be another's. */
  boolean asked() {
    return askedAt >= 0;
  }

  void triedTcp(long now) {
    askedAt = now;
    tcpTried = true;
  }

  /** Somebody who tried for us had no answer either. */
  void nacked(long now, MemberAddress from) {
    if (nacks < nacksExpected) {
      nacks++;
    }
    for (Relay relay : relays) {
      if (relay.nackedAt < 0 && relay.entry.address().samePlace(from)) {
        relay.nackedAt = now;
        return;
      }
    }
  }

  void tcpFailed(long now, StreamFailure why) {
    tcpEnded = now;
    tcpOutcome =
        switch (why) {
          case REFUSED -> Outcome.REFUSED;
          case TIMEOUT -> Outcome.SILENT;
          case RESET -> Outcome.ENDED;
        };
  }

  /** Whether the target is still present, and has neither refuted nor moved since the start. */
  boolean targetUnchanged() {
    return target.present()
        && target.incarnation() == incarnation
        && address.samePlace(target.address());
  }

  /** The target and the relays that have not sent a nack. */
  List<Entry> silent() {
    List<Entry> silent = new ArrayList<>(List.of(target));
    relays.stream().filter(relay -> relay.nackedAt < 0).forEach(relay -> silent.add(relay.entry));
    return silent;
  }

  /** What was tried without success up to now. */
  List<Attempt> failures(long now) {
    List<Attempt> attempts = new ArrayList<>();
    long patience = (askedAt < 0 ? now : askedAt) - started;
    attempts.add(new Attempt(started, Way.PING, "", Outcome.SILENT, patience));
    for (Relay relay : relays) {
      boolean nack = relay.nackedAt >= 0;
      attempts.add(
          new Attempt(
              askedAt,
              Way.INDIRECT,
              relay.entry.name(),
              nack ? Outcome.NACK : Outcome.SILENT,
              (nack ? relay.nackedAt : now) - askedAt));
    }
    if (tcpTried) {
      long millis = (tcpEnded < 0 ? now : tcpEnded) - askedAt;
      attempts.add(new Attempt(askedAt, Way.TCP, "", tcpOutcome, millis));
    }
    return attempts;
  }
}
