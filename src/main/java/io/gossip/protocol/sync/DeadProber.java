package io.gossip.protocol.sync;

import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.gossip.message.Announcement;
import io.gossip.message.Dead;
import io.gossip.message.GossipMessage;
import io.gossip.message.Ping;
import io.gossip.protocol.Effects;
import io.gossip.protocol.context.OwnWord;
import io.gossip.protocol.context.Streams;
import io.gossip.protocol.context.SwimContext;
import io.gossip.protocol.table.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Pings members that were declared dead, about one in each probe interval by the whole group, and
 * exchanges full state with whoever answers: so the sides of a partition, and members that could
 * not be reached, are back within seconds of its end. {@link Rejoiner} dials them too, more rarely.
 * The ping names the member, so an unrelated agent that has taken its address does not respond.
 */
public final class DeadProber {
  private final SwimContext context;
  private final Streams streams;
  private final PushPulls pushPulls;

  /** Where the last ping went, by its number. */
  private final Map<Long, MemberAddress> asked = new HashMap<>();

  public DeadProber(SwimContext context, Streams streams, PushPulls pushPulls) {
    this.context = context;
    this.streams = streams;
    this.pushPulls = pushPulls;
  }

  /** Called once in each probe interval. */
  public void due(Effects out) {
    boolean any = context.members().count(MemberState.DEAD) > 0;
    if (!any
        || !context.config().departures().knocking()
        || context.random().nextInt(context.others() + 1) > 0) {
      return;
    }
    List<LostMember> dead =
        context
            .members()
            .shown()
            .filter(entry -> entry.is(MemberState.DEAD) && entry.incarnation() > 0)
            .map(LostMember::of)
            .collect(Collectors.toCollection(ArrayList::new));
    if (dead.isEmpty()) {
      return;
    }
    Entry target = context.members().get(LostMember.draw(dead, context.random()).name());
    long seqNo = context.nextSeqNo();
    asked.clear();
    asked.put(seqNo, target.address());
    Ping ping = new Ping(seqNo, target.name(), OwnWord.source(context, target), Announcement.PLAIN);
    // It may not know, and refutes at once.
    Dead held = new Dead(target.incarnation(), target.name(), context.self().name);
    List<GossipMessage> messages = context.self().refused() ? List.of(ping) : List.of(ping, held);
    out.sendPacket(
        target.address(),
        messages.stream().map(context.encoder()::encode).toList(),
        target.takesChecksum());
  }

  /** True if the ack belongs to such a ping. */
  public boolean acked(long seqNo, Effects out) {
    MemberAddress back = asked.remove(seqNo);
    if (back == null) {
      return false;
    }
    // A TCP ping that was sent during the partition may hang until its timeout.
    if (!context.self().leaving() && !streams.exchanging(back)) {
      streams.open(Streams.Purpose.REJOIN, back, pushPulls.request(true), out);
    }
    return true;
  }
}
