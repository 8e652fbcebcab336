package io.gossip.core.protocol.membership;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Run;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.internal.EventReasons;
import io.gossip.member.internal.Newest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Handles a run that is named for the incarnation that a present member already has. {@link
 * AliveRule} handles a run that comes with a new incarnation.
 */
@NullMarked
public final class RunRule {
  private static final int MAX_DISPUTED = 1_024;

  private final SwimContext context;
  private final Map<String, Long> disputedAt = Newest.added(MAX_DISPUTED);

  RunRule(SwimContext context) {
    this.context = context;
  }

  /** Takes the run from a claim whose first copy came without it, and reports a restart. */
  void repeated(long now, Alive claim, Entry entry, @Nullable MemberAddress from, Effects out) {
    Run run = Run.in(claim.announcement(), entry.incarnation());
    if (entry.run().known()) {
      compare(now, claim.announcement(), entry, out);
    } else if (run.known()) {
      boolean restarted = run.differsFrom(entry.identity().run());
      entry.identity(entry.identity().withRun(run));
      if (restarted) {
        out.changed(
            new MemberChange(
                MemberEventType.UPDATE,
                entry.record(now),
                EventReasons.RESTARTED,
                context.evidence(entry, entry.name(), from, null)));
      }
    }
  }

  /**
   * Lets the member decide between two runs with one incarnation. It receives the run that is held
   * here, and refutes it if it has ended. Taking the later arrival would report a restart for every
   * delayed packet of the previous run.
   */
  public void compare(long now, Announcement announcement, Entry entry, Effects out) {
    if (!Run.in(announcement, entry.incarnation()).differsFrom(entry.run()) || !entry.present()) {
      return;
    }
    Long last = disputedAt.get(entry.name());
    if (last != null && Math.abs(now - last) < context.config().probing().intervalMillis()) {
      return;
    }
    disputedAt.put(entry.name(), now);
    Alive held = Refutation.claim(context, entry);
    out.sendPacket(entry.address(), List.of(context.encoder().encode(held)), entry.takesChecksum());
  }
}
