package io.gossip.core.protocol.membership;

import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.Millis;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.ArrayList;

/**
 * Forgets in three steps: out of the probe order, then out of sight, then out of memory. The last
 * step comes late, so that the dead stay dead.
 */
public final class Reaper {
  private static final long EVERY_MILLIS = 15_000;

  private final SwimContext core;

  /** Unless the table changes, no row is due before this time. */
  private long nextAt = Long.MAX_VALUE;

  private long changesSeen = -1;

  public Reaper(SwimContext core) {
    this.core = core;
  }

  public void start(Effects out) {
    out.wakeAfter(EVERY_MILLIS, new Wakeup.ReapDue());
  }

  /** Takes dead and left members that need no more gossip out of the probe order. */
  public void dropGone(long now) {
    long keep = core.config().gossip().toTheDeadMillis();
    core.members()
        .dropIf(
            entry ->
                !entry.present() && now - entry.since() > keep && entry != core.self().entry());
  }

  public void due(long now, Effects out) {
    if (core.members().changes() != changesSeen || now > nextAt) {
      reap(now, out);
    }
    out.wakeAfter(EVERY_MILLIS, new Wakeup.ReapDue());
  }

  private void reap(long now, Effects out) {
    ProtocolConfig.Memory memory = core.config().memory();
    long forgetAfter = Millis.plus(memory.reapMillis(), memory.tombstoneMillis());
    nextAt = Long.MAX_VALUE;
    for (Entry entry : new ArrayList<>(core.members().gone())) {
      long age = now - entry.since();
      if (entry.shown() && age > memory.reapMillis()) {
        hide(now, entry, "removed after the retention period", out);
      }
      long kept = entry.shown() ? memory.reapMillis() : forgetAfter;
      if (age > forgetAfter) {
        core.members().forget(entry);
      } else {
        nextAt = Math.min(nextAt, Millis.plus(entry.since(), kept));
      }
    }
    changesSeen = core.members().changes();
  }

  /** Forgets the longest gone member, so that a newcomer fits; false if there is none. */
  public boolean makeRoom(long now, Effects out) {
    Entry oldest = core.members().longestGone();
    if (oldest == null) {
      return false;
    }
    hide(now, oldest, "removed because the member table is full (maxMembers)", out);
    core.members().forget(oldest);
    return true;
  }

  private void hide(long now, Entry entry, String reason, Effects out) {
    if (entry.shown() && entry.state() != MemberState.ALIVE) {
      core.members().show(entry, false);
      out.changed(new MemberChange(MemberEventType.REAP, entry.record(now), reason));
    }
  }
}
