package io.gossip.bus.wording;

import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Accusation;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import io.gossip.member.internal.SomeNames;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells a member's events in plain sentences, a moment each. Times are UTC. */
public final class Story {
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

  private final String self;

  /**
   * @param self name of the peer that tells; empty if it is not known
   */
  public Story(String self) {
    this.self = self;
  }

  /** The present first, then how it came about. */
  public List<String> of(List<MemberEvent> events) {
    List<String> sentences = new ArrayList<>();
    Member last = events.get(events.size() - 1).member();
    sentences.add(present(last, departure(events)));
    events.forEach(event -> sentences.add(moment(event.at()) + " " + told(event)));
    return sentences;
  }

  /** The present of one whose past is not known. */
  public List<String> of(Member member) {
    return List.of(
        present(member, Optional.empty()),
        "No events are stored for this member. It is listed at "
            + member.address()
            + incarnation(member)
            + ".");
  }

  /** What is missing before the newest events, which begin at this time. */
  public static String omissions(long at, boolean moreFailures) {
    return " Before "
        + moment(at)
        + (moreFailures
            ? ", only the latest failures are shown; use --at to see earlier ones."
            : ", only failures are shown.");
  }

  /** The last event with which the member failed or left. */
  private static Optional<MemberEvent> departure(List<MemberEvent> events) {
    return events.stream()
        .filter(
            event ->
                event.type() == MemberEventType.FAILED
                    || event.type() == MemberEventType.LEAVE
                    || EventReasons.unknownToCluster(event.reason()))
        .reduce((earlier, later) -> later);
  }

  private String present(Member member, Optional<MemberEvent> departure) {
    String because =
        switch (member.state()) {
          case DEAD -> departure.map(this::cause).orElse("");
          case LEFT -> departure.map(Story::causeOfLeave).orElse("");
          case SUSPECT -> ": it did not respond, and can still refute the suspicion";
          case LEAVING -> ": a leave has been announced";
          case ALIVE -> "";
        };
    String name = member.self() ? member.name() + " (this peer)" : member.name();
    return name + became(member.state()) + moment(member.since()) + " UTC" + because + ".";
  }

  private String cause(MemberEvent failure) {
    Evidence evidence = failure.evidence();
    if (failure.reason().equals(EventReasons.AFTER_RESTART)) {
      return ": it has not been seen since this peer restarted";
    }
    if (evidence.accusation().isPresent()) {
      return ": it did not refute a suspicion in time";
    }
    if (!evidence.attempts().isEmpty()) {
      return ": it did not respond and its port refused connections, so its process has probably exited";
    }
    return evidence.by().isEmpty() || evidence.by().equals(self)
        ? ""
        : ": reported by " + evidence.by();
  }

  private static String causeOfLeave(MemberEvent leave) {
    if (leave.evidence().by().equals(leave.member().name())) {
      return ": it left gracefully";
    }
    return leave.reason().equals("left") ? "" : reason(leave);
  }

  private static String became(MemberState state) {
    return switch (state) {
      case DEAD -> " was declared failed at ";
      case LEFT -> " was marked as left at ";
      default -> " has been " + state.text() + " since ";
    };
  }

  private String told(MemberEvent event) {
    Evidence evidence = event.evidence();
    if (event.restarted()) {
      Member member = event.member();
      return member.name()
          + " restarted and is back at "
          + member.address()
          + incarnation(member)
          + heard(evidence)
          + ".";
    }
    return switch (event.type()) {
      case JOIN -> joined(event);
      case SUSPECT -> suspected(event);
      case ALIVE -> event.member().self() ? weRefuted(event) : back(event);
      case UPDATE -> event.member().name() + " was updated" + reason(event) + heard(evidence) + ".";
      case LEAVE -> left(event);
      case FAILED -> failed(event);
      case REAP ->
          event.member().name() + " was dropped from the member list" + reason(event) + ".";
    };
  }

  private String joined(MemberEvent event) {
    Member member = event.member();
    return member.self()
        ? "This peer started at " + member.address() + incarnation(member) + "."
        : member.name()
            + " joined at "
            + member.address()
            + incarnation(member)
            + heard(event.evidence())
            + ".";
  }

  private String suspected(MemberEvent event) {
    Evidence evidence = event.evidence();
    String name = event.member().name();
    StringBuilder told = new StringBuilder();
    if (evidence.attempts().isEmpty()) {
      told.append(accusation(evidence, name)).append(".");
    } else {
      told.append("This peer suspected ").append(name).append(": ");
      told.append(AttemptWords.of(evidence.attempts())).append(".");
      told.append(health(evidence));
    }
    evidence.rttMillis().ifPresent(millis -> told.append(usual(millis)));
    evidence.accusation().ifPresent(accusation -> told.append(limit(accusation)));
    return told.toString();
  }

  private String accusation(Evidence evidence, String name) {
    // memberlist's rule: what a whole state says counts as the reader's own suspicion.
    boolean ofState = evidence.by().equals(self) && evidence.via().isPresent();
    return ofState
        ? "A state exchange listed " + name + " as suspect or failed" + heard(evidence)
        : accuser(evidence.by())
            + " suspected "
            + name
            + heard(evidence)
            + onlyItKnows(evidence.by());
  }

  private static String usual(double millis) {
    return " Its last round-trip time was " + AttemptWords.duration(millis) + ".";
  }

  private static String limit(Accusation accusation) {
    return " It had up to "
        + AttemptWords.duration(accusation.limitMillis())
        + " to refute the suspicion; confirmations shorten this time.";
  }

  private String failed(MemberEvent event) {
    Evidence evidence = event.evidence();
    String name = event.member().name();
    if (event.reason().equals(EventReasons.AFTER_RESTART)) {
      return "This peer did not find "
          + name
          + " after restarting and listed it as failed"
          + heard(evidence)
          + ".";
    }
    StringBuilder told = new StringBuilder(accuser(evidence.by()));
    told.append(" declared ").append(name).append(" failed").append(heard(evidence));
    if (evidence.accusation().isPresent()) {
      Accusation accusation = evidence.accusation().get();
      told.append(": ").append(course(accusation, event.at())).append(" and not refuted");
      told.append(onlyItKnows(accusation.accuser())).append(".");
      return told.append(own(evidence)).append(health(evidence)).toString();
    }
    if (evidence.attempts().isEmpty()) {
      return told.append(onlyItKnows(evidence.by())).append(".").toString();
    }
    told.append(" immediately: ").append(AttemptWords.of(evidence.attempts()));
    told.append(onlyItKnows(evidence.by())).append(".");
    return told.append(evidence.via().isEmpty() ? health(evidence) : "").toString();
  }

  /** Accusations travel without their evidence: it stays with whoever gathered it. */
  private String onlyItKnows(String by) {
    return by.isEmpty() || by.equals(self) ? "" : "; use --others to see the probes of " + by;
  }

  private String back(MemberEvent event) {
    Evidence evidence = event.evidence();
    Member member = event.member();
    if (evidence.accusation().isEmpty()) {
      return member.name() + " is back" + incarnation(member) + heard(evidence) + ".";
    }
    return member.name()
        + " refuted the suspicion"
        + incarnation(member)
        + heard(evidence)
        + ": it was "
        + course(evidence.accusation().get(), event.at())
        + "."
        + own(evidence);
  }

  private String weRefuted(MemberEvent event) {
    String reason = event.reason().isEmpty() ? "refuted a claim" : event.reason();
    return "This peer " + reason + incarnation(event.member()) + heard(event.evidence()) + ".";
  }

  private String left(MemberEvent event) {
    Member member = event.member();
    Evidence evidence = event.evidence();
    if (member.self()) {
      return "This peer left.";
    }
    return evidence.by().equals(member.name())
        ? member.name() + " announced that it left" + heard(evidence) + "."
        : member.name() + " was marked as left" + reason(event) + heard(evidence) + ".";
  }

  /** Who suspected it, for how long, and who agreed. */
  private String course(Accusation accusation, long end) {
    String confirmers = SomeNames.all(accusation.confirmers().stream().map(this::called).toList());
    return "suspected by "
        + called(accusation.accuser())
        + " for "
        + AttemptWords.duration(end - accusation.since())
        + (confirmers.isEmpty() ? "" : ", confirmed by " + confirmers);
  }

  private static String own(Evidence evidence) {
    return evidence.attempts().isEmpty()
        ? ""
        : " Probes by this peer: " + AttemptWords.of(evidence.attempts()) + ".";
  }

  private static String health(Evidence evidence) {
    return evidence.health() == 0
        ? " This peer was healthy."
        : " This peer's health score was "
            + evidence.health()
            + " (0 is best), so it may have been slow itself.";
  }

  private String called(String name) {
    return name.equals(self) ? "this peer" : name;
  }

  private String accuser(String by) {
    return by.isEmpty() ? "An unknown member" : by.equals(self) ? "This peer" : by;
  }

  private static String heard(Evidence evidence) {
    return evidence.via().map(via -> " (received from " + via + ")").orElse("");
  }

  private static String incarnation(Member member) {
    return ", incarnation " + member.incarnation();
  }

  private static String reason(MemberEvent event) {
    return event.reason().isEmpty() ? "" : ": " + event.reason();
  }

  public static String moment(long at) {
    return MOMENT.format(Instant.ofEpochMilli(at));
  }
}
