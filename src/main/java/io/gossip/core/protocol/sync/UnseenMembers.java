package io.gossip.core.protocol.sync;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Evidence;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for members that were present when the previous run ended and have not been seen since.
 * A join transfers only present members, so this peer asks other peers about the rest.
 *
 * <p>A member that no peer knows by the end of the longest suspicion is listed as failed, unless
 * new members have taken its place or this peer had left the cluster. The outcome is local and is
 * never gossiped.
 */
public final class UnseenMembers {
  private static final int QUESTIONS_PER_PROBE = 16;

  private final SwimContext context;
  private final Streams streams;
  private final Set<String> remembered = new HashSet<>();
  private final Map<String, Unseen> unseen = new TreeMap<>();

  /** Counted in probe intervals, which a stalled process or a clock change cannot use up. */
  private long probes;

  private boolean accompanied;
  private boolean leftBefore;
  private BooleanSupplier assignNewcomer = () -> false;

  private static final class Unseen {
    final MemberRecord record;
    long waitingSince;
    long askedAt;

    /** Forgotten while this peer was alone. The first member to return may have seen it fail. */
    boolean forgotten;

    Unseen(MemberRecord record) {
      this.record = record;
    }
  }

  public UnseenMembers(SwimContext context, Streams streams) {
    this.context = context;
    this.streams = streams;
  }

  /** The previous run ended with a graceful leave. */
  public void leftBefore() {
    leftBefore = true;
  }

  /** Sets what assigns a new member to a missing one, and returns whether there was one left. */
  public void replaceWith(BooleanSupplier newcomer) {
    assignNewcomer = newcomer;
  }

  public void remember(MemberRecord record) {
    remembered.add(record.name());
    unseen.put(record.name(), new Unseen(record));
  }

  /** The members that are still unaccounted for, sorted by name. */
  public List<String> names() {
    return unseen.values().stream()
        .filter(member -> !member.forgotten)
        .map(member -> member.record.name())
        .filter(name -> context.members().get(name) == null)
        .toList();
  }

  /** Called once per probe interval. */
  public void due(long now, Effects out) {
    if (unseen.isEmpty() || context.self().leaving()) {
      return;
    }
    probes++;
    unseen.keySet().removeIf(name -> context.members().get(name) != null);
    if (!accompanied && context.others() > 0) {
      accompanied = true;
      unseen.values().forEach(member -> member.waitingSince = probes);
    }
    giveUp(now, out);
    unseen.values().stream()
        .sorted(Comparator.comparingLong(member -> member.askedAt))
        .limit(QUESTIONS_PER_PROBE)
        .toList()
        .forEach(member -> ask(member, out));
  }

  private void ask(Unseen member, Effects out) {
    member.askedAt = probes;
    for (Entry peer :
        context
            .members()
            .pick(
                1,
                each ->
                    each.is(MemberState.ALIVE) && each.ours() && each != context.self().entry())) {
      streams.open(
          Streams.Purpose.UNSEEN, peer.address(), PushPull.about(member.record.name()), out);
    }
  }

  public void answered(long now, MemberAddress from, GossipMessage answer, Effects out) {
    if (!(answer instanceof PushPull reply)) {
      return;
    }
    for (NodeState node : reply.nodes()) {
      Unseen member = unseen.get(node.name());
      if (member == null) {
        continue;
      }
      if (node.state() == NodeState.DEAD) {
        list(now, member.record, MemberState.DEAD, from, out);
      } else if (node.state() == NodeState.LEFT) {
        list(now, member.record, MemberState.LEFT, from, out);
      } else {
        member.waitingSince = probes;
      }
    }
  }

  private void giveUp(long now, Effects out) {
    long patience =
        context.health().longestSuspicionMillis() / context.config().probing().intervalMillis();
    for (Unseen member : new ArrayList<>(unseen.values())) {
      if (member.askedAt == 0 || probes - member.waitingSince <= patience) {
        continue;
      }
      if (!member.forgotten && (assignNewcomer.getAsBoolean() || onlyNewMembers())) {
        forget(now, member, EventReasons.REPLACED, out);
      } else if (leftBefore) {
        // When all members stop, the first to leave hears of no other leave.
        forget(now, member, EventReasons.FORGOTTEN, out);
      } else {
        list(now, member.record, MemberState.DEAD, null, out);
      }
    }
  }

  private void forget(long now, Unseen member, String reason, Effects out) {
    if (accompanied) {
      unseen.remove(member.record.name());
    }
    if (!member.forgotten) {
      member.forgotten = true;
      MemberRecord gone = inState(member.record, MemberState.LEFT, now);
      out.changed(new MemberChange(MemberEventType.REAP, gone, reason));
    }
  }

  /** After a rolling update to new names, no member is left that knows how the others ended. */
  private boolean onlyNewMembers() {
    return context.others() > 0
        && context.members().ring().stream()
            .noneMatch(entry -> entry.present() && remembered.contains(entry.name()));
  }

  private void list(
      long now, MemberRecord record, MemberState state, @Nullable MemberAddress via, Effects out) {
    unseen.remove(record.name());
    if (context.members().get(record.name()) != null || context.members().full()) {
      return;
    }
    MemberRecord gone = inState(record, state, now);
    context.members().createGone(gone);
    MemberEventType type =
        state == MemberState.DEAD ? MemberEventType.FAILED : MemberEventType.LEAVE;
    Evidence evidence = via == null ? Evidence.NONE : Evidence.of("", via);
    out.changed(new MemberChange(type, gone, EventReasons.AFTER_RESTART, evidence));
  }

  static MemberRecord inState(MemberRecord record, MemberState state, long now) {
    return new MemberRecord(
        record.name(),
        record.address(),
        record.meta(),
        record.versions(),
        record.incarnation(),
        state,
        now,
        Double.NaN,
        0);
  }
}
