package io.gossip.node.runtime;

import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Accusation;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Member;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Problem;
import io.gossip.node.stats.MonotonicClock;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Converts what the core reports to the host's clock. The core's time never goes back, so it is
 * ahead after that clock has been set back.
 */
@NullMarked
record HostTimes(MonotonicClock clock) {
  MemberEvent of(MemberEvent event) {
    if (!clock.isAhead()) {
      return event;
    }
    return new MemberEvent(
        event.run(),
        event.seq(),
        clock.onHost(event.at()),
        event.type(),
        of(event.member()),
        event.counts(),
        event.reason(),
        of(event.evidence()));
  }

  Member of(Member member) {
    if (!clock.isAhead()) {
      return member;
    }
    MemberDetails details = member.details();
    return new Member(
        member.name(),
        member.address(),
        member.state(),
        member.incarnation(),
        member.tags(),
        clock.onHost(member.since()),
        member.self(),
        member.dialect(),
        new MemberDetails(
            of(details.awayUntil()),
            details.rttMillis(),
            details.suspicion(),
            details.version(),
            details.penalty()));
  }

  StateEntry of(StateEntry entry) {
    if (!clock.isAhead()) {
      return entry;
    }
    return new StateEntry(
        entry.peer(),
        entry.key(),
        entry.value(),
        entry.version(),
        clock.onHost(entry.since()),
        of(entry.expiresAt()),
        entry.channel(),
        entry.stale());
  }

  PartitionNews of(PartitionNews news) {
    return new PartitionNews(
        clock.onHost(news.at()),
        news.healed(),
        clock.onHost(news.since()),
        news.here(),
        news.there());
  }

  Problem of(Problem problem) {
    return problem.withSince(clock.onHost(problem.since()));
  }

  private Evidence of(Evidence evidence) {
    List<Attempt> attempts = evidence.attempts().stream().map(this::of).toList();
    return new Evidence(
        evidence.by(),
        evidence.via(),
        evidence.accusation().map(this::of),
        attempts,
        evidence.rttMillis(),
        evidence.health());
  }

  private Accusation of(Accusation accusation) {
    return new Accusation(
        accusation.accuser(),
        accusation.confirmers(),
        clock.onHost(accusation.since()),
        accusation.limitMillis());
  }

  private Attempt of(Attempt attempt) {
    return new Attempt(
        clock.onHost(attempt.at()),
        attempt.way(),
        attempt.through(),
        attempt.outcome(),
        attempt.millis());
  }

  private OptionalLong of(OptionalLong time) {
    return time.isPresent() ? OptionalLong.of(clock.onHost(time.getAsLong())) : time;
  }
}
