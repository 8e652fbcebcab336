package io.gossip.core.protocol.membership;

import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.MemberState;
import java.util.List;

/**
 * Tells a suspect once more before its suspicion ends. A member that was cut off has missed the
 * earlier messages, and would be declared failed although it has returned in time.
 */
public final class LastCall {
  /** The share of the probe timeout that is left for the refutation: 150 ms on a LAN. */
  private static final double LEAD = 0.3;

  private final SwimContext context;

  LastCall(SwimContext context) {
    this.context = context;
  }

  /** Plans the call for the current end of a suspicion. Only its few accusers make one. */
  void plan(long now, Entry suspect, Suspicion suspicion, Effects out) {
    if (context.config().spreading().atOnce() && suspicion.raisedBy(context.self().name)) {
      long lead = (long) (LEAD * context.config().probing().timeoutMillis());
      long endsAt = suspicion.endsAt();
      out.wakeAfter(
          Math.max(0, endsAt - lead - now), new Wakeup.LastCallDue(suspect.name(), endsAt));
    }
  }

  /** Makes the planned call, unless the suspicion is over or its end has moved. */
  public void due(Wakeup.LastCallDue wakeup, Effects out) {
    Entry suspect = context.members().get(wakeup.node());
    Suspicion suspicion = suspect == null ? null : suspect.suspicion();
    if (suspicion == null || suspicion.endsAt() != wakeup.endsAt()) {
      return;
    }
    send(suspect, out);
    if (suspicion.confirmers().isEmpty()) {
      // If a short outage lost the gossip and the direct link is broken, only they can tell it.
      context
          .members()
          .pickAtLeastOne(
              context.config().probing().indirectChecks(),
              other -> other.is(MemberState.ALIVE) && !context.self().is(other.name()))
          .forEach(other -> send(suspect, other, out));
    }
  }

  void send(Entry suspect, Effects out) {
    send(suspect, suspect, out);
  }

  private void send(Entry suspect, Entry to, Effects out) {
    Suspect claim = new Suspect(suspect.incarnation(), suspect.name(), context.self().name);
    out.sendPacket(to.address(), List.of(context.encoder().encode(claim)), to.takesChecksum());
  }
}
