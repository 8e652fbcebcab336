package io.gossip.client;

import io.gossip.member.Member;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member list that is updated by applying each subsequent event once, in order. It does not use
 * the event bus and is not thread-safe.
 */
public final class MemberView {
  private final Map<String, Member> members = new LinkedHashMap<>();
  private String run = "";
  private long seq;

  /** The result of applying an event. */
  public enum Outcome {
    /** The event was next in sequence and has been applied. */
    APPLIED,
    /** The view already reflects the event. */
    OLD,
    /** Earlier events are missing or the peer has restarted. The list must be read again. */
    GAP
  }

  /** Replaces the view with the given list. */
  public void reset(MemberList list) {
    run = list.run();
    seq = list.seq();
    members.clear();
    list.members().forEach(member -> members.put(member.name(), member));
  }

  /** Applies an event if it is next in sequence. Other events leave the view unchanged. */
  public Outcome apply(MemberEvent event) {
    if (!event.run().equals(run)) {
      return Outcome.GAP;
    }
    if (event.seq() <= seq) {
      return Outcome.OLD;
    }
    if (event.seq() > seq + 1) {
      return Outcome.GAP;
    }
    seq = event.seq();
    if (event.type() == MemberEventType.REAP) {
      members.remove(event.member().name());
    } else {
      members.put(event.member().name(), event.member());
    }
    return Outcome.APPLIED;
  }

  /** Returns the run ID, which is empty until a list has been loaded. */
  public String run() {
    return run;
  }

  /** Returns the sequence number of the last event reflected in the view. */
  public long seq() {
    return seq;
  }

  /** Returns a live view of the members, in insertion order. */
  public Collection<Member> members() {
    return Collections.unmodifiableCollection(members.values());
  }

  public Optional<Member> member(String name) {
    return Optional.ofNullable(members.get(name));
  }

  /** Returns a snapshot of the view. */
  public MemberList list() {
    return new MemberList(run, seq, List.copyOf(members.values()));
  }

  public MemberCounts counts() {
    return MemberCounts.of(members.values());
  }
}
