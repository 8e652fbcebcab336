package io.gossip.testing;

import io.gossip.bus.internal.MemberJson;
import io.gossip.member.Bytes;
import io.gossip.member.Dialect;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.member.internal.UnknownMember;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;

/** The members of a fake cluster and their events, numbered as a real peer numbers them. */
final class FakeMembers {
  /** The limit on the encoded tags, as in a real peer. */
  private static final int MAX_TAG_BYTES = 512;

  private static final int FIRST_PORT = 7946;

  private final Map<String, Member> members = new LinkedHashMap<>();
  private final Consumer<MemberEvent> publish;
  private final String self;
  private String run = newRun();
  private long seq;
  private int ports = FIRST_PORT;

  /**
   * Creates an empty list.
   *
   * @param publish receives each member event
   */
  FakeMembers(String self, Consumer<MemberEvent> publish) {
    this.self = self;
    this.publish = publish;
  }

  /** Adds this peer as the only member. */
  void start() {
    change(MemberEventType.JOIN, member(self, Map.of(), 1), "");
  }

  JsonObject list() {
    return MemberJson.encodeList(run, seq, members.values());
  }

  List<Member> all() {
    return List.copyOf(members.values());
  }

  List<Member> present() {
    return members.values().stream().filter(member -> member.state().present()).toList();
  }

  /** Whether a member is alive or suspect. */
  boolean live(String name) {
    Member member = members.get(name);
    return member != null && member.state().present() && member.state() != MemberState.LEAVING;
  }

  Member self() {
    return get(self);
  }

  Member get(String name) {
    Member member = members.get(name);
    if (member == null) {
      throw new UnknownMember(name, "is not a member");
    }
    return member;
  }

  /** Adds a member, or brings one back with a higher incarnation. */
  Member join(String name, Map<String, String> tags, String reason) {
    Member known = members.get(name);
    if (known != null && known.state().present()) {
      throw new IllegalStateException(name + " is already a member");
    }
    long incarnation = known == null ? 1 : known.incarnation() + 1;
    Member member = member(name, tags, incarnation);
    return known != null && known.state() == MemberState.DEAD
        ? change(MemberEventType.ALIVE, member, "is back")
        : change(MemberEventType.JOIN, member, reason);
  }

  Member tags(String name, Map<String, String> tags) {
    int bytes = encodedBytes(tags);
    if (bytes > MAX_TAG_BYTES) {
      throw new LimitExceeded("tags", bytes, MAX_TAG_BYTES);
    }
    Member old = get(name);
    if (old.tags().equals(tags)) {
      return old; // no change, so no event
    }
    return change(
        MemberEventType.UPDATE,
        with(old, old.state(), old.incarnation() + 1, tags, old.details()),
        "");
  }

  /** Sets the end of a member's maintenance window; 0 for none. */
  Member away(String name, long until) {
    Member old = get(name);
    MemberDetails details =
        new MemberDetails(
            until == 0 ? OptionalLong.empty() : OptionalLong.of(until),
            old.details().rttMillis(),
            old.details().suspicion(),
            old.details().version());
    return change(
        MemberEventType.UPDATE,
        with(old, old.state(), old.incarnation() + 1, old.tags(), details),
        until == 0 ? "ended maintenance" : "started maintenance");
  }

  /** Changes the state of a present member. */
  Member state(String name, MemberEventType type, MemberState state, String reason) {
    Member old = get(name);
    if (!old.state().present()) {
      throw new IllegalStateException(
          name + " is not a live member; its state is " + old.state().text());
    }
    boolean refuted = old.state() == MemberState.SUSPECT && state == MemberState.ALIVE;
    long incarnation = old.incarnation() + (refuted ? 1 : 0);
    return change(type, with(old, state, incarnation, old.tags(), old.details()), reason);
  }

  /** Marks a failed member as left. */
  Member buried(String name) {
    Member old = get(name);
    return change(
        MemberEventType.LEAVE,
        with(old, MemberState.LEFT, old.incarnation(), old.tags(), old.details()),
        "left");
  }

  void forget(String name) {
    Member old = get(name);
    if (old.state().present()) {
      throw new IllegalStateException(
          name + " is still a live member; it must leave or fail first");
    }
    members.remove(name);
    publish(MemberEventType.REAP, old, "");
  }

  /** Simulates a restart of this peer: sequence numbers restart, and it is the only member. */
  void restart() {
    Member old = self();
    run = newRun();
    seq = 0;
    members.clear();
    change(MemberEventType.JOIN, member(self, old.tags(), old.incarnation() + 1), "started");
  }

  String run() {
    return run;
  }

  Member restart(String name) {
    Member old = get(name);
    if (old.self()) {
      throw new IllegalArgumentException(
          "name must be another member, was " + name + "; call restart() for this peer");
    }
    MemberEventType type =
        switch (old.state()) {
          case LEFT -> MemberEventType.JOIN;
          case SUSPECT, DEAD -> MemberEventType.ALIVE;
          case ALIVE, LEAVING -> MemberEventType.UPDATE;
        };
    return change(
        type,
        with(old, MemberState.ALIVE, old.incarnation() + 1, old.tags(), MemberDetails.NONE),
        EventReasons.RESTARTED);
  }

  private Member change(MemberEventType type, Member member, String reason) {
    members.put(member.name(), member);
    publish(type, member, reason);
    return member;
  }

  private void publish(MemberEventType type, Member member, String reason) {
    // A failure is a confirmed crash, so that no test has to wait as a minority.
    Attempt refusal = new Attempt(now(), Evidence.Way.CONNECT, "", Evidence.Outcome.REFUSED, 0);
    Evidence evidence =
        type == MemberEventType.FAILED ? Evidence.NONE.with(List.of(refusal)) : Evidence.NONE;
    publish.accept(new MemberEvent(run, ++seq, now(), type, member, counts(), reason, evidence));
  }

  private Member member(String name, Map<String, String> tags, long incarnation) {
    Member known = members.get(name);
    MemberAddress address =
        known == null ? new MemberAddress(Bytes.ofHex("7f000001"), ports++) : known.address();
    return new Member(
        name,
        address,
        MemberState.ALIVE,
        incarnation,
        tags,
        now(),
        name.equals(self),
        Dialect.SERF,
        MemberDetails.NONE);
  }

  private static Member with(
      Member old,
      MemberState state,
      long incarnation,
      Map<String, String> tags,
      MemberDetails details) {
    return new Member(
        old.name(),
        old.address(),
        state,
        incarnation,
        tags,
        state == old.state() ? old.since() : now(),
        old.self(),
        old.dialect(),
        details);
  }

  private MemberCounts counts() {
    return MemberCounts.of(members.values());
  }

  /** The size in Serf's encoding: a type byte, a map header and length-prefixed strings. */
  private static int encodedBytes(Map<String, String> tags) {
    int bytes = 1 + (tags.size() < 16 ? 1 : 3);
    for (Map.Entry<String, String> tag : tags.entrySet()) {
      bytes += encodedBytes(tag.getKey()) + encodedBytes(tag.getValue());
    }
    return bytes;
  }

  private static int encodedBytes(String text) {
    int length = Bytes.ofText(text).length();
    return length + (length < 32 ? 1 : 3);
  }

  private static String newRun() {
    return String.format("%016x", UUID.randomUUID().getMostSignificantBits());
  }

  private static long now() {
    return System.currentTimeMillis();
  }
}
