package io.gossip.core.protocol.sync;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.RefusalSeen;
import io.gossip.core.message.Ping;
import io.gossip.core.message.SeedWait;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.membership.DeadRule;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Members;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Ends a peer's wait for silent seeds when it meets a member that is not waiting. That member
 * already serves keys and may create shared data, so waiting beside it protects nothing, and would
 * delay every start in a cluster with stale seeds.
 */
@NullMarked
public final class SeedWaits {
  private final SwimContext context;
  private final Contacts contacts;
  private final DeadRule deadRule;

  public SeedWaits(SwimContext context, Contacts contacts, DeadRule deadRule) {
    this.context = context;
    this.contacts = contacts;
    this.deadRule = deadRule;
  }

  /** Asks a seed that has just been joined. The probes of a waiting peer repeat the question. */
  public void ask(MemberAddress seed, Effects out) {
    Entry member = context.members().at(seed);
    if (member != null && member.announced()) {
      Ping ping = contacts.ping(member, Announcement.of(new SeedWait(false)));
      out.sendPacket(member.address(), List.of(context.encoder().encode(ping)), false);
    }
  }

  /** Adds the answer to the announcement of an ack, if its ping has asked. */
  public Announcement answer(long now, Ping ping, Announcement ofAck) {
    boolean asked = ping.announcement().field(SeedWait.class) != null;
    return asked && context.self().waitOver() && !waitsAsMinority(now)
        ? ofAck.with(new SeedWait(true))
        : ofAck;
  }

  /**
   * A member that has just been cut off leaves the keys of the majority alone. A newcomer on its
   * side has never seen those members, and would take their keys.
   */
  private boolean waitsAsMinority(long now) {
    Members members = context.members();
    int alive = members.count(MemberState.ALIVE);
    return members.count(MemberState.SUSPECT) + members.count(MemberState.DEAD) >= alive
        && members.shown().filter(entry -> fellSilent(now, entry)).count() >= alive;
  }

  private boolean fellSilent(long now, Entry member) {
    return member.is(MemberState.SUSPECT)
        || (member.is(MemberState.DEAD)
            && now - member.since() < ClusterSearch.WAIT_MILLIS
            && deadRule.declaration(member).announcement().field(RefusalSeen.class) == null);
  }

  /** Handles the ack to one of this peer's pings. */
  public void acked(Ack ack) {
    SeedWait wait = ack.announcement().field(SeedWait.class);
    if (wait != null && wait.over()) {
      context.self().endWait();
    }
  }
}
