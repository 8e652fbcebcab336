package io.gossip.node.stats;

import static java.util.Map.entry;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement.Carried;
import io.gossip.core.message.Dead;
import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Nack;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Offer;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDigest;
import io.gossip.core.message.StateSummary;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.ViewMessage;
import io.gossip.core.message.Watch;
import io.gossip.core.message.Wave;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts messages by kind under names that are made only once. A wave counts, and so does each
 * rumour in it; so does what a ping carries.
 */
public final class Kinds {
  private static final Map<Class<? extends GossipMessage>, String> NAMES =
      Map.ofEntries(
          entry(Ping.class, "ping"),
          entry(IndirectPing.class, "indirect-ping"),
          entry(Ack.class, "ack"),
          entry(Nack.class, "nack"),
          entry(Suspect.class, "suspect"),
          entry(Alive.class, "alive"),
          entry(Dead.class, "dead"),
          entry(PushPull.class, "push-pull"),
          entry(UserMessage.class, "user"),
          entry(Notice.class, "notice"),
          entry(ViewMessage.Buckets.class, "view-buckets"),
          entry(ViewMessage.Marks.class, "view-marks"),
          entry(ViewMessage.Entries.class, "view-entries"),
          entry(StateSummary.class, "state-summary"),
          entry(StateDigest.class, "state-digest"),
          entry(StateDelta.class, "state-delta"),
          entry(Wave.class, "wave"),
          entry(Offer.class, "offer"),
          entry(Watch.class, "watch"),
          entry(ErrorReply.class, "error"));

  private final Map<Class<? extends GossipMessage>, Counters.Count> counts = new HashMap<>();
  private final Counters counters;
  private final String prefix;

  public Kinds(Counters counters, String prefix) {
    this.counters = counters;
    this.prefix = prefix;
  }

  public void add(GossipMessage message) {
    counts
        .computeIfAbsent(message.getClass(), type -> counters.count(prefix + NAMES.get(type)))
        .add(1);
    if (message instanceof Ping ping) {
      Carried carried = ping.announcement().field(Carried.class);
      if (carried != null) {
        add(carried.message());
      }
    } else if (message instanceof Wave wave) {
      wave.rumours().forEach(rumour -> add(rumour.message()));
    }
  }
}
