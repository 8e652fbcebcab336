package io.gossip.protocol.sync;

import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.gossip.message.Ack;
import io.gossip.message.Announcement;
import io.gossip.message.GossipMessage;
import io.gossip.message.Ping;
import io.gossip.message.PushPull;
import io.gossip.message.Source;
import io.gossip.protocol.Effects;
import io.gossip.protocol.ProtocolConfig;
import io.gossip.protocol.StreamFailure;
import io.gossip.protocol.Wakeup;
import io.gossip.protocol.context.Streams;
import io.gossip.protocol.context.SwimContext;
import io.gossip.protocol.table.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sees to it that no peer stays an island: seeds, remembered and dead members are tried for ever,
 * at a jittered rate that backs off to a ceiling, also while joined. A seed is joined whoever
 * responds. A lost member is first pinged by name, because an unrelated agent may have taken its
 * address.
 */
public final class Rejoiner implements NameGuard.Attempts {
  /** Remembered and dead members that an isolated peer tries at once. */
  private static final int DIALS = 4;

  /** Streams under way at most: a seed name may resolve to many addresses. */
  private static final int MAX_OPEN = 32;

  /** Addresses that wait for their turn; more are looked up again with the next round. */
  private static final int MAX_QUEUED = 10_000;

  /** While joined, the whole group knocks at each dead member about so often per longest pause. */
  private static final double KNOCKS = 3;

  /** A seed that is no member's own address leads to our own group for at most so long unasked. */
  private static final long MAX_ALIAS_MILLIS = 16 * 60_000;

  private static final int MAX_ALIASES = 256;

  /** The first pauses of those who have no group yet: a seed may start a moment later. */
  private static final long FIRST_MILLIS = 100;

  private final SwimContext core;
  private final Streams streams;
  private final PushPulls pushPulls;
  private final JoinVerifier joinVerifier;
  private final NameGuard guard;
  private final List<String> seeds;

  /** Those of them that name nobody but us. */
  private final Set<String> ownSeeds = new HashSet<>();

  private final Map<String, MemberAddress> remembered = new LinkedHashMap<>();

  /** Addresses that wait until fewer streams are open, and whether each is another's address. */
  private final Map<MemberAddress, Boolean> queued = new LinkedHashMap<>();

  /** Addresses by which members of our group answer although none tells it as his. */
  private final Map<MemberAddress, Alias> aliases = new LinkedHashMap<>();

  private record Alias(long until, long pause) {}

  /** Members that are asked whether they list us, by the token of the stream. */
  private final Map<Long, MemberAddress> asked = new HashMap<>();

  /** Addresses of lost members that are being pinged by name, by the token of the stream. */
  private final Map<Long, MemberAddress> identifying = new HashMap<>();

  private long pauseMillis;
  private long soughtSince;

  /** Whether the next round comes soon because no group had answered. */
  private boolean hasty;

  private long number;
  private int deadBefore;

  public Rejoiner(SwimContext core, Streams streams, PushPulls pushPulls, List<String> seeds) {
    this.core = core;
    this.streams = streams;
    this.pushPulls = pushPulls;
    this.joinVerifier = pushPulls.joinVerifier();
    this.guard = new NameGuard(core, streams, pushPulls, joinVerifier);
    this.seeds = seeds;
  }

  /** An address to try until its member is heard of. */
  public void remember(String name, MemberAddress address) {
    remembered.put(name, address);
  }

  /** Whether we know where a group may be, and nobody of it has answered yet. */
  public boolean seeking() {
    boolean somewhere = !seeds.isEmpty() && !core.self().ownSeed() || !remembered.isEmpty();
    return somewhere && !core.self().merged();
  }

  /** Tries at once, then ever more slowly. */
  public void start(Effects out) {
    joinVerifier.restart();
    soughtSince = Math.max(core.self().startedAt(), core.now());
    pauseMillis = core.config().repair().rejoinMinMillis();
    deadBefore = core.members().count(MemberState.DEAD);
    out.wakeAfter(0, new Wakeup.RejoinDue(++number));
  }

  /** The clock was set forward by so much: a group has been sought for no longer than before. */
  public void clockSet(long by) {
    soughtSince += by;
    joinVerifier.clockSet(by);
  }

  /** After a loss it is worth trying soon again: called after every input. */
  public void noticeLosses(Effects out) {
    joinVerifier.settle(core.now());
    dialQueued(out);
    int dead = core.members().count(MemberState.DEAD);
    long min = core.config().repair().rejoinMinMillis();
    if (dead > deadBefore) {
      // What led to our own group may now lead to those whom we have lost.
      aliases.clear();
    }
    if (dead > deadBefore && pauseMillis > min && !core.self().leaving()) {
      pauseMillis = min;
      schedule(out);
    }
    deadBefore = dead;
  }

  public void due(long wakeup, Effects out) {
    if (guard.late(wakeup, this, out) || wakeup != number || core.self().leaving()) {
      return;
    }
    if (hasty && !seeking()) {
      hasty = false;
      schedule(out);
      return;
    }
    if (joinVerifier.unsure(core.now())) {
      askWhetherListed(out);
    }
    for (String seed : seeds) {
      out.resolve(seed);
    }
    dialTheLost(out);
    if (core.self().contested()) {
      retellWhereWeAre(out);
    }
    hasty = seeking();
    if (hasty) {
      pauseMillis = patience();
      schedule(out);
      pauseMillis = core.config().repair().rejoinMinMillis();
    } else {
      schedule(out);
      pauseMillis = Math.min(pauseMillis * 2, core.config().repair().rejoinMaxMillis());
    }
  }

  /**
   * The pause while no group has answered, as when all start together: a quarter of the time for
   * which one has been sought, so that nobody waits much longer than its seed took to start.
   */
  private long patience() {
    ProtocolConfig.Repair repair = core.config().repair();
    long first = Math.min(FIRST_MILLIS, repair.rejoinMinMillis());
    long quarter = (core.now() - soughtSince) / 4;
    return Math.min(Math.max(first, quarter), repair.rejoinMaxMillis());
  }

  /** All addresses of a seed are tried at once, but those where a member is known to be. */
  public void resolved(String seed, List<MemberAddress> addresses, Effects out) {
    if (core.self().leaving()) {
      return;
    }
    if (!addresses.isEmpty() && addresses.stream().allMatch(core.self().address()::samePlace)) {
      ownSeeds.add(seed);
    } else {
      ownSeeds.remove(seed);
    }
    core.self().ownSeed(ownSeeds.containsAll(seeds));
    joinVerifier.resolved(seed, addresses);
    boolean foreignNeeded = joinVerifier.needsForeignSeed();
    for (MemberAddress address : addresses) {
      Entry member = core.members().at(address);
      if (member != null && foreignNeeded && !member.ours()) {
        // Known only through other peers, which it may refuse too.
        foreignNeeded = false;
        dial(address, false, out);
      } else if (member == null) {
        boolean alias = !goneFrom(address);
        Alias known = aliases.get(address);
        if (!alias || known == null || core.now() >= known.until()) {
          dial(address, alias, out);
        }
      }
    }
  }

  /** Joins one address because a user wishes it; {@code joinEnded} comes with the token. */
  public long join(MemberAddress address, Effects out) {
    long token = streams.next();
    guard.join(address, token, false, out);
    return token;
  }

  /** The answer to a question of ours for our name, or to a ping of somebody else who has it. */
  public void answered(long now, long token, GossipMessage answer, Effects out) {
    MemberAddress other = asked.remove(token);
    PushPull exchange = ViewRepair.memberList(answer);
    if (other != null && exchange != null) {
      joinVerifier.told(now, exchange, other, out);
    } else if (other != null) {
      joinVerifier.failed(now, other, out);
    }
    MemberAddress identified = identifying.remove(token);
    if (identified != null && answer instanceof Ack && !core.self().leaving()) {
      dial(identified, false, out);
    }
    guard.answered(token, answer, this, out);
  }

  /** Such a question has come to nothing. */
  public void failed(long now, long token, StreamFailure why, Effects out) {
    MemberAddress other = asked.remove(token);
    if (other != null) {
      joinVerifier.failed(now, other, out);
    }
    identifying.remove(token);
    guard.failed(token, why, this, out);
  }

  /** A load balancer, a cluster's address or a translated one leads to members whom we know. */
  @Override
  public void alreadyIn(MemberAddress to) {
    Alias before = aliases.remove(to);
    if (aliases.size() >= MAX_ALIASES) {
      aliases.remove(aliases.keySet().iterator().next());
    }
    long pause =
        before == null
            ? core.config().repair().rejoinMaxMillis()
            : Math.min(2 * before.pause(), MAX_ALIAS_MILLIS);
    aliases.put(to, new Alias(core.now() + pause, pause));
  }

  @Override
  public void waiting(Effects out) {
    long min = core.config().repair().rejoinMinMillis();
    if (pauseMillis > min) {
      pauseMillis = min;
      schedule(out);
    }
  }

  /** Whether a member is held gone that may be there after all: only a whole exchange tells. */
  private boolean goneFrom(MemberAddress address) {
    int gone = core.members().count(MemberState.DEAD) + core.members().count(MemberState.LEFT);
    return gone > 0
        && core.members()
            .shown()
            .anyMatch(entry -> !entry.present() && entry.address().samePlace(address));
  }

  /** Whoever takes our stream need not have taken us in. */
  private void askWhetherListed(Effects out) {
    for (Entry other : core.members().pickAlive(1, core.self().entry())) {
      if (!streams.opening(other.address())) {
        ask(other.address(), PushPull.about(core.self().name), out);
      }
    }
  }

  /** Asks the seeds that have not listed this peer yet. */
  public void checkSeeds(long now, Effects out) {
    if (core.self().leaving()) {
      return;
    }
    for (JoinVerifier.Check check : joinVerifier.due(now, out)) {
      PushPull request =
          check.resend() ? pushPulls.request(false) : PushPull.about(core.self().name);
      ask(check.seed(), request, out);
    }
  }

  private void ask(MemberAddress address, PushPull request, Effects out) {
    asked.put(streams.open(Streams.Purpose.NAME_LOOK, address, request, out), address);
  }

  private void schedule(Effects out) {
    long half = Math.max(1, pauseMillis / 2);
    long jittered = pauseMillis - half + core.random().nextLong(2 * half + 1);
    out.wakeAfter(Math.max(1, jittered), new Wakeup.RejoinDue(++number));
  }

  private void dialTheLost(Effects out) {
    remembered.keySet().removeIf(this::accountedFor);
    boolean knocking = core.config().departures().knocking();
    int count = remembered.size() + (knocking ? core.members().count(MemberState.DEAD) : 0);
    boolean alone = core.others() == 0;
    int dials = alone ? DIALS : knocks(count) ? 1 : 0;
    // To look through the whole table is for the few who dial.
    List<LostMember> lost = dials == 0 ? List.of() : lost();
    for (int i = 0; i < dials && !lost.isEmpty(); i++) {
      identify(LostMember.draw(lost, core.random()), out);
    }
  }

  /** Sends a ping that only the expected member acknowledges, and that reveals no state. */
  private void identify(LostMember member, Effects out) {
    MemberAddress address = member.address();
    if (dialable(address) && !streams.opening(address) && identifying.size() < MAX_OPEN) {
      Ping ping = new Ping(core.nextSeqNo(), member.name(), Source.NONE, Announcement.PLAIN);
      identifying.put(streams.open(Streams.Purpose.NAME_PING, address, ping, out), address);
    }
  }

  /** A seed at the address of a lost member must not wait for a ping that it may never answer. */
  private void cancelIdentifying(MemberAddress address) {
    for (Map.Entry<Long, MemberAddress> ping : List.copyOf(identifying.entrySet())) {
      if (ping.getValue().samePlace(address)) {
        streams.close(ping.getKey());
        identifying.remove(ping.getKey());
      }
    }
  }

  private boolean dialable(MemberAddress address) {
    return address.dialable() && !address.samePlace(core.self().address());
  }

  /** One member of many need not knock as often as one of few. */
  private boolean knocks(int lost) {
    return core.random().nextDouble() * core.members().present() < KNOCKS * lost;
  }

  private List<LostMember> lost() {
    List<LostMember> lost = new ArrayList<>();
    // Remembered members were present when the last run ended, so they are the most recent losses.
    remembered.forEach((name, address) -> lost.add(new LostMember(name, address, Long.MAX_VALUE)));
    if (!core.config().departures().knocking()) {
      return lost;
    }
    if (core.members().count(MemberState.DEAD) > 0) {
      core.members()
          .shown()
          .filter(entry -> entry.is(MemberState.DEAD))
          .forEach(entry -> lost.add(LostMember.of(entry)));
    }
    return lost;
  }

  /** Whether the table says more about a remembered member than our memory does. */
  private boolean accountedFor(String name) {
    Entry entry = core.members().get(name);
    return entry != null && entry.shown();
  }

  private void dial(MemberAddress address, boolean alias, Effects out) {
    cancelIdentifying(address);
    if (!dialable(address) || streams.opening(address)) {
      return;
    }
    if (streams.count() < MAX_OPEN) {
      guard.join(address, 0, alias, out);
    } else if (queued.size() < MAX_QUEUED) {
      queued.putIfAbsent(address, alias);
    }
  }

  /** Dials what had to wait as streams end, so that dead seeds keep no living one from its turn. */
  private void dialQueued(Effects out) {
    while (!queued.isEmpty() && streams.count() < MAX_OPEN) {
      Map.Entry<MemberAddress, Boolean> next = queued.entrySet().iterator().next();
      queued.remove(next.getKey());
      if (!core.self().leaving() && core.members().at(next.getKey()) == null) {
        dial(next.getKey(), next.getValue(), out);
      }
    }
  }

  /** Others refused our address while the name's old owner seemed to live: tell them again. */
  private void retellWhereWeAre(Effects out) {
    core.self().contested(false);
    for (Entry other : core.members().pickAlive(1, core.self().entry())) {
      dial(other.address(), false, out);
    }
  }
}
