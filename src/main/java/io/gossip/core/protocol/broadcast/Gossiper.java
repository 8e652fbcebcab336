package io.gossip.core.protocol.broadcast;

import io.gossip.core.message.Dead;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.Spreading;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Deck;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;

/** Sends rumours to a few members at a time; sleeps while there is nothing to say. */
public final class Gossiper {
  private final SwimContext core;
  private final Packer packer;
  private final LazyPush lazyPush;
  private final Contacts contacts;
  private boolean awake;
  private long lastTick = Long.MIN_VALUE;

  /** Where in an interval steady ticks fall; -1 until one is asked for. */
  private long phase = -1;

  public Gossiper(SwimContext core, Packer packer, LazyPush lazyPush, Contacts contacts) {
    this.contacts = contacts;
    this.core = core;
    this.packer = packer;
    this.lazyPush = lazyPush;
  }

  /** Called after every input: a fresh rumour need not wait longer than the interval. */
  public void wakeIfNeeded(long now, Effects out) {
    if (awake || core.others() == 0 || core.queuesEmpty() && !offering(now)) {
      return;
    }
    awake = true;
    out.wakeAfter(pause(now), new Wakeup.GossipDue());
  }

  /** What has left at once gets an interval's time to arrive before it is repaired. */
  private long pause(long now) {
    long interval = core.config().gossip().intervalMillis();
    if (core.config().spreading().atOnce()) {
      return interval;
    }
    if (core.config().departures().wakingUp()) {
      return lastTick == Long.MIN_VALUE ? 0 : Math.max(0, lastTick + interval - now);
    }
    if (phase < 0) {
      phase = core.random().nextLong(interval);
    }
    return 1 + Math.floorMod(phase - now - 1, interval);
  }

  private boolean offering(long now) {
    return core.config().spreading().feedback() && lazyPush.hasWork(now) && core.hasPeers();
  }

  public void due(long now, Effects out) {
    awake = false;
    lastTick = now;
    lazyPush.repeatRequests(now, out);
    long toTheDead = core.config().gossip().toTheDeadMillis();
    List<Entry> hearers =
        core.config().departures().everyoneInTurn()
            ? nextHearers(now, toTheDead)
            : core.members()
                .pick(core.config().gossip().nodes(), entry -> hears(entry, now, toTheDead));
    for (Entry to : hearers) {
      if (to.is(MemberState.DEAD) && core.config().departures().knocking()) {
        tellOfFailure(to, out);
      } else if (core.usesLazyPush(to)) {
        lazyPush.offer(now, to, out);
        state(to, out);
      } else {
        packer.gossip(to, out);
        introduce(to, out);
      }
    }
    dropUnheard();
  }

  /**
   * A failed member is sent only what it needs to refute. An unrelated agent may have taken its
   * address, and would join the cluster if it were told of other members.
   */
  private void tellOfFailure(Entry failed, Effects out) {
    if (!core.self().refused()) {
      Dead claim = new Dead(failed.incarnation(), failed.name(), core.self().name);
      packer.sendAlone(List.of(claim), failed, out);
    }
  }

  private boolean extensionsQueued() {
    return !core.lanes().isEmpty(Lane.NOTICE) || !core.lanes().isEmpty(Lane.STATE);
  }

  /** Only those whom we have met are given what strangers must not see. */
  private void introduce(Entry to, Effects out) {
    if (extensionsQueued() && to.ours() && !to.announced()) {
      contacts.greet(to, out);
    }
  }

  /** What travels in no wave goes to those whom we have met; of others it asks whether they are. */
  private void state(Entry to, Effects out) {
    if (to.announced()) {
      packer.state(to, out);
    } else if (!core.lanes().isEmpty(Lane.STATE)) {
      contacts.greet(to, out);
    }
  }

  /** Without one of ours in the group nobody would ever take what waits for them. */
  private void dropUnheard() {
    // Where all are ours, whole rumours have left at once, and the rest is repaired by numbers.
    Spreading spreading = core.config().spreading();
    if (spreading.feedback() && spreading.tree()) {
      // Serf members never take notices, so these would fill the lane and block new broadcasts.
      core.lanes().clear(Lane.NOTICE);
      if (!core.members().strangers()) {
        core.queue().clear();
        core.lanes().clear();
      }
    }
    if (extensionsQueued() && !core.hasPeers()) {
      core.lanes().clear(Lane.NOTICE);
      core.lanes().clear(Lane.STATE);
    }
  }

  /**
   * The next few of a shuffled order. memberlist draws afresh each time and so misses one of six
   * about once in a hundred rumours; this way nobody is passed over twice in a row. Suspected and
   * failed members have a quota of their own, so that they do not slow the gossip of the rest.
   */
  private List<Entry> nextHearers(long now, long toTheDead) {
    Deck deck = core.members().hearers();
    List<Entry> hearers = new ArrayList<>();
    int looks = deck.size() + core.members().known();
    int quota = core.config().gossip().nodes();
    List<Entry> missing = new ArrayList<>();
    while (looks-- >= 0 && hearers.size() < quota) {
      Entry entry = deck.deal();
      if (entry != null && hears(entry, now, toTheDead)) {
        List<Entry> group = entry.is(MemberState.ALIVE) ? hearers : missing;
        if (group.size() < quota && !group.contains(entry)) {
          group.add(entry);
        }
      }
    }
    hearers.addAll(missing);
    return hearers;
  }

  /** The recently dead hear rumours too, so that they can refute their death. */
  private boolean hears(Entry entry, long now, long toTheDead) {
    return switch (entry.state()) {
      case ALIVE, SUSPECT, LEAVING -> entry != core.self().entry();
      case DEAD -> now - entry.since() <= toTheDead && entry.incarnation() > 0;
      case LEFT -> false;
    };
  }
}
