package io.gossip.core.protocol.sync;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.member.MemberAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Pings the seed addresses at which no member is known, and notices when one begins to respond. By
 * then, the next round of joins may be half a minute away, or an attempt from the outage may still
 * hang. A seed that has restarted would serve alone meanwhile.
 *
 * <p>The pings use TCP. A UDP ack carries gossip, which would join two clusters without the checks
 * of {@link NameGuard}.
 */
@NullMarked
final class SeedPings {
  /** The approximate number of members that ping in each probe interval. */
  private static final int SENDERS = 3;

  private static final int MAX_TARGETS = 3;

  private final SwimContext context;
  private final Streams streams;

  /** The unanswered pings of the last turn, by stream token. */
  private final Map<Long, MemberAddress> pending = new HashMap<>();

  /** Whether each address has acknowledged its last ping. */
  private final Map<MemberAddress, Boolean> responding = new HashMap<>();

  SeedPings(SwimContext context, Streams streams) {
    this.context = context;
    this.streams = streams;
  }

  /** Called once per probe interval. */
  void send(List<MemberAddress> absent, Effects out) {
    pending.values().forEach(address -> responding.put(address, false));
    pending.clear();
    responding.keySet().retainAll(Set.copyOf(absent));
    if (absent.isEmpty() || context.random().nextInt(context.others() + 1) >= SENDERS) {
      return;
    }
    int first = context.random().nextInt(absent.size());
    for (int i = 0; i < Math.min(MAX_TARGETS, absent.size()); i++) {
      MemberAddress address = absent.get((first + i) % absent.size());
      // A seed is joined whatever its name.
      Ping ping = new Ping(context.nextSeqNo(), "", Source.NONE, Announcement.PLAIN);
      pending.put(streams.oneWay(address, ping, out), address);
    }
  }

  /**
   * Handles a response, if it belongs to one of these pings.
   *
   * @param returned receives the address if it has just begun to respond
   */
  void answered(long token, Consumer<MemberAddress> returned) {
    MemberAddress address = pending.remove(token);
    if (address == null) {
      return;
    }
    // A seed that is only slow, or that does not admit this peer, gets no additional joins.
    Boolean before = responding.put(address, true);
    long attempts = streams.dialed().filter(address::samePlace).count();
    if (before == null ? attempts == 0 : !before && attempts <= 1) {
      returned.accept(address);
    }
  }
}
