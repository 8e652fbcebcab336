package io.gossip.core.protocol.sync;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps this peer from staying isolated. It resolves and joins the seeds in rounds that continue
 * after the first join, with jittered exponential backoff. A seed is joined whatever its name. Each
 * round also lets {@link Reconnector} try the failed members and those stored by the previous run.
 */
public final class Rejoiner implements NameGuard.Attempts {

  /** The limit on open streams. A seed name may resolve to many addresses. */
  private static final int MAX_OPEN = 32;

  /** The limit on queued addresses. The rest is resolved again in the next round. */
  private static final int MAX_QUEUED = 10_000;

  /** The longest time between two checks of an alias. */
  private static final long MAX_ALIAS_MILLIS = 16 * 60_000;

  private static final int MAX_ALIASES = 256;

  /** The shortest pause before the first join. A seed may start just after this peer. */
  private static final long FIRST_MILLIS = 100;

  /**
   * A seed that has gone is probably restarting, and knows no member to contact. For this long, the
   * cluster looks for it about every {@link #PROMPT_MILLIS}: it may return at another address.
   */
  private static final long SEED_RESTART_MILLIS = 5 * 60_000;

  /** The same after the start, so that a peer finds a late seed before its services go on alone. */
  private static final long LATE_SEED_MILLIS = 60_000;

  private static final long PROMPT_MILLIS = 1_000;

  /** In a cluster with more members, each looks less often. */
  private static final int PROMPT_MEMBERS = 3;

  private final SwimContext context;
  private final Streams streams;
  private final PushPulls pushPulls;
  private final JoinVerifier joinVerifier;
  private final NameGuard guard;
  private final Reconnector reconnector;
  private final PreviousCluster previous;
  private final SeedOutcomes outcomes;
  private final ClusterSearch search;
  private final SeedPings pings;
  private final FirstAttempts firstAttempts = new FirstAttempts();
  private final List<String> seeds;

  /** The seeds that resolve only to this peer. */
  private final Set<String> ownSeeds = new HashSet<>();

  private final Map<String, MemberAddress> stored = new LinkedHashMap<>();

  /** Addresses that wait for a free stream, and whether each may be an alias. */
  private final Map<MemberAddress, Boolean> queued = new LinkedHashMap<>();

  /** Seed addresses that lead to this cluster although no member advertises them. */
  private final Map<MemberAddress, Alias> aliases = new LinkedHashMap<>();

  private record Alias(long until, long pause) {}

  /** The members that are being asked whether they list this peer, by stream token. */
  private final Map<Long, MemberAddress> asked = new HashMap<>();

  private long pauseMillis;
  private long seekingSince;

  /** Whether the next round was scheduled early because no cluster had responded. */
  private boolean early;

  private long round;
  private int failedBefore;
  private int leftBefore;
  private long seedRestartUntil = Long.MIN_VALUE;

  public Rejoiner(
      SwimContext context,
      Streams streams,
      PushPulls pushPulls,
      NameGuard guard,
      Reconnector reconnector,
      PreviousCluster previous,
      SeedOutcomes outcomes,
      List<String> seeds) {
    this.context = context;
    this.streams = streams;
    this.pushPulls = pushPulls;
    this.joinVerifier = pushPulls.joinVerifier();
    this.guard = guard;
    this.reconnector = reconnector;
    this.previous = previous;
    this.outcomes = outcomes;
    this.search = new ClusterSearch(context, seeds, outcomes, previous);
    this.pings = new SeedPings(context, streams);
    this.seeds = seeds;
  }

  public SeedOutcomes outcomes() {
    return outcomes;
  }

  /** Adds a member of the previous run, which is tried until its state is known. */
  public void remember(String name, MemberAddress address) {
    stored.put(name, address);
  }

  /** Whether there are seeds or stored members, and none has been joined yet. */
  public boolean seeking() {
    boolean candidates = (!seeds.isEmpty() && !context.self().ownSeed()) || !stored.isEmpty();
    return candidates && !context.self().merged();
  }

  /** Whether the first round since the start or the rejoin still waits for a result. */
  public boolean firstAttempts() {
    return firstAttempts.inProgress();
  }

  public ClusterSearch search() {
    return search;
  }

  /** Starts the first round immediately and resets the backoff. */
  public void start(Effects out) {
    joinVerifier.restart();
    pushPulls.nameWait().restart();
    restartRounds(out);
  }

  private void restartRounds(Effects out) {
    seekingSince = Math.max(context.self().startedAt(), context.now());
    firstAttempts.start(seekingSince, seeds);
    pauseMillis = context.config().repair().rejoinMinMillis();
    failedBefore = context.members().count(MemberState.DEAD);
    out.wakeAfter(0, new Wakeup.RejoinDue(++round));
  }

  /** This peer has a new address, which the seeds have yet to hear of. */
  public void moved(Effects out) {
    aliases.clear();
    start(out);
  }

  /** The clock was set forward: durations stay as they were. */
  public void clockSet(long by) {
    seekingSince += by;
    joinVerifier.clockSet(by);
    pushPulls.nameWait().clockSet(by);
  }

  /** Resets the backoff when a member has failed or a seed has left. Called after every input. */
  public void noticeLosses(Effects out) {
    joinVerifier.settle(context.now());
    if (previous.update(this::seedIsMember, out)) {
      restartRounds(out);
    }
    if (previous.moved()) {
      stored.clear();
    }
    search.update();
    dialQueued(out);
    firstAttempts.update(
        context.now(), () -> reconnector.pinging() || streams.dialed().findAny().isPresent());
    int dead = context.members().count(MemberState.DEAD);
    long min = context.config().repair().rejoinMinMillis();
    if (dead > failedBefore) {
      // An alias may now lead to the other side of a partition.
      aliases.clear();
    }
    int left = context.members().count(MemberState.LEFT);
    boolean seedLost = (dead > failedBefore || left > leftBefore) && seedHasGone();
    if (seedLost) {
      seedRestartUntil = context.now() + SEED_RESTART_MILLIS;
    }
    if ((dead > failedBefore || seedLost) && pauseMillis > min && !context.self().leaving()) {
      pauseMillis = min;
      schedule(out);
    }
    failedBefore = dead;
    leftBefore = left;
  }

  /** Whether a newcomer with these seeds would find this peer or its cluster. */
  public boolean anySeedWorks() {
    return outcomes.includes(context.self().address()) || seedIsMember();
  }

  /** Whether a seed leads to another member of this peer's cluster. */
  public boolean seedIsMember() {
    return outcomes
        .addresses()
        .filter(address -> !address.samePlace(context.self().address()))
        .anyMatch(address -> context.members().at(address) != null || isAlias(address));
  }

  /** A seed looks like an alias if it responds after this peer has joined through another. */
  private boolean isAlias(MemberAddress address) {
    return aliases.containsKey(address) && !goneFrom(address);
  }

  private boolean seedHasGone() {
    Set<MemberAddress> absent =
        absentSeeds().map(MemberAddress::folded).collect(Collectors.toSet());
    return outcomes.anyUnresolved()
        || (!absent.isEmpty()
            && context
                .members()
                .shown()
                .anyMatch(entry -> absent.contains(entry.address().folded())));
  }

  private boolean seedIsMissing() {
    // The name of the only seed may have no address while it restarts.
    return outcomes.anyUnresolved() || absentSeeds().findAny().isPresent();
  }

  private Stream<MemberAddress> absentSeeds() {
    return outcomes
        .addresses()
        .filter(
            address ->
                context.self().canDial(address)
                    && context.members().at(address) == null
                    && !isAlias(address));
  }

  private long longestPause() {
    ProtocolConfig.Repair repair = context.config().repair();
    long now = context.now();
    boolean urgent =
        (now < seedRestartUntil && seedIsMissing())
            || (now - seekingSince < LATE_SEED_MILLIS && !search.unanswered().isEmpty());
    long prompt = PROMPT_MILLIS * Math.max(1, context.members().present() / PROMPT_MEMBERS);
    return urgent
        ? Math.min(repair.rejoinMaxMillis(), Math.max(repair.rejoinMinMillis(), prompt))
        : repair.rejoinMaxMillis();
  }

  /** Called once per probe interval. Sends nothing if the options ask for longer pauses. */
  public void pingSeeds(Effects out) {
    long now = context.now();
    // In a settled cluster, a seed that returns finds the other seeds by itself.
    boolean wanted =
        now < Math.max(seedRestartUntil, seekingSince + SEED_RESTART_MILLIS) || !seedIsMember();
    boolean allowed =
        !context.self().leaving()
            && context.config().repair().rejoinMinMillis()
                <= Math.max(PROMPT_MILLIS, context.config().probing().intervalMillis());
    pings.send(
        wanted && allowed ? absentSeeds().filter(outcomes::mayReturn).toList() : List.of(), out);
  }

  /** Handles a response that may belong to a ping of a seed. */
  public void pingAnswered(long token, Effects out) {
    pings.answered(
        token,
        address -> {
          if (!context.self().leaving() && context.members().at(address) == null) {
            guard.join(address, 0, !goneFrom(address), out);
          }
        });
  }

  public void due(long wakeup, Effects out) {
    if (guard.late(wakeup, this, out) || wakeup != round || context.self().leaving()) {
      return;
    }
    firstAttempts.roundBegun();
    if (early && !seeking()) {
      early = false;
      schedule(out);
      return;
    }
    if (joinVerifier.unsure(context.now())) {
      askWhetherListed(out);
    }
    for (String seed : seeds) {
      out.resolve(seed);
    }
    stored.keySet().removeIf(this::accountedFor);
    reconnector.pingOverTcp(stored, out);
    // After a leave, this peer still lists its seeds, so no join would end its search.
    if (context.self().contested() || (context.self().arrived() && !context.self().merged())) {
      joinAnyMember(out);
    }
    early = seeking();
    if (early) {
      pauseMillis = initialPause();
      schedule(out);
      pauseMillis = context.config().repair().rejoinMinMillis();
    } else {
      schedule(out);
      pauseMillis = Math.min(pauseMillis * 2, longestPause());
    }
  }

  /**
   * The pause before the first join: a quarter of the time spent so far. When all members start
   * together, none waits much longer than its seed took to start.
   */
  private long initialPause() {
    ProtocolConfig.Repair repair = context.config().repair();
    long first = Math.min(FIRST_MILLIS, repair.rejoinMinMillis());
    long quarter = (context.now() - seekingSince) / 4;
    return Math.min(Math.max(first, quarter), longestPause());
  }

  /** Joins all addresses of a seed concurrently, except those of present members. */
  public void resolved(String seed, List<MemberAddress> addresses, Effects out) {
    firstAttempts.resolved(seed);
    if (context.self().leaving()) {
      return;
    }
    if (!addresses.isEmpty() && addresses.stream().allMatch(context.self().address()::samePlace)) {
      ownSeeds.add(seed);
    } else {
      ownSeeds.remove(seed);
    }
    context.self().ownSeed(ownSeeds.containsAll(seeds));
    outcomes.resolved(seed, addresses, context.self().address());
    joinVerifier.resolved(seed, addresses);
    boolean foreignNeeded = joinVerifier.needsForeignSeed();
    for (MemberAddress address : addresses) {
      Entry member = context.members().at(address);
      if (member != null && foreignNeeded && !member.ours()) {
        // This Serf or memberlist seed is known only through other peers, which it may have
        // refused. Only a direct join shows whether it admits this peer.
        foreignNeeded = false;
        dial(address, false, out);
      } else if (member == null) {
        boolean alias = !goneFrom(address);
        Alias known = aliases.get(address);
        if (!alias || known == null || context.now() >= known.until()) {
          dial(address, alias, out);
        }
      }
    }
  }

  /** Joins an address at a user's request. {@code joinEnded} reports the returned token. */
  public long join(MemberAddress address, Effects out) {
    long token = streams.next();
    guard.join(address, token, false, out);
    return token;
  }

  /** Handles the response to a request of {@link NameGuard} or {@link JoinVerifier}. */
  public void answered(long now, long token, GossipMessage response, Effects out) {
    MemberAddress other = asked.remove(token);
    PushPull exchange = ViewRepair.memberList(response);
    if (other != null && exchange != null) {
      joinVerifier.told(now, exchange, other, out);
    } else if (other != null) {
      joinVerifier.failed(now, other, out);
    }
    guard.answered(token, response, this, out);
  }

  /** Handles such a request that got no response. */
  public void failed(long now, long token, String why, Effects out) {
    MemberAddress other = asked.remove(token);
    if (other != null) {
      joinVerifier.failed(now, other, out);
    }
    guard.failed(token, why, this, out);
  }

  /** Records an alias, such as a load balancer or a NAT address, and checks it less often. */
  @Override
  public void alreadyIn(MemberAddress to) {
    outcomes.responded(to, "");
    Alias before = aliases.remove(to);
    if (aliases.size() >= MAX_ALIASES) {
      aliases.remove(aliases.keySet().iterator().next());
    }
    long pause =
        before == null
            ? context.config().repair().rejoinMaxMillis()
            : Math.min(2 * before.pause(), MAX_ALIAS_MILLIS);
    aliases.put(to, new Alias(context.now() + pause, pause));
  }

  @Override
  public boolean untried(MemberAddress to) {
    return context.self().youngerThan(context.now(), LATE_SEED_MILLIS)
        && !outcomes.hasResponded(to);
  }

  @Override
  public void rejected(MemberAddress to, String problem) {
    outcomes.responded(to, problem);
  }

  @Override
  public void waiting(MemberAddress to, String problem, Effects out) {
    outcomes.responded(to, problem);
    long min = context.config().repair().rejoinMinMillis();
    if (pauseMillis > min) {
      pauseMillis = min;
      schedule(out);
    }
  }

  /** Whether a failed or departed member had this address. Only a push/pull shows if it is back. */
  private boolean goneFrom(MemberAddress address) {
    int gone =
        context.members().count(MemberState.DEAD) + context.members().count(MemberState.LEFT);
    return gone > 0
        && context
            .members()
            .shown()
            .anyMatch(entry -> !entry.present() && entry.address().samePlace(address));
  }

  /** A member that responds to a join may still have refused this peer. */
  private void askWhetherListed(Effects out) {
    for (Entry other : context.members().pickAlive(1, context.self().entry())) {
      if (!streams.opening(other.address())) {
        ask(other.address(), PushPull.about(context.self().name), out);
      }
    }
  }

  /** Asks the seeds that have not listed this peer yet. */
  public void checkSeeds(long now, Effects out) {
    if (context.self().leaving()) {
      return;
    }
    for (JoinVerifier.Check check : joinVerifier.due(now, out)) {
      PushPull request =
          check.resend() ? pushPulls.request(false) : PushPull.about(context.self().name);
      ask(check.seed(), request, out);
    }
  }

  private void ask(MemberAddress address, PushPull request, Effects out) {
    asked.put(streams.open(Streams.Purpose.NAME_LOOK, address, request, out), address);
  }

  private void schedule(Effects out) {
    long half = Math.max(1, pauseMillis / 2);
    long jittered = pauseMillis - half + context.random().nextLong(2 * half + 1);
    out.wakeAfter(Math.max(1, jittered), new Wakeup.RejoinDue(++round));
  }

  /** Whether the member table has newer information than the stored address. */
  private boolean accountedFor(String name) {
    Entry entry = context.members().get(name);
    return entry != null && entry.shown();
  }

  private void dial(MemberAddress address, boolean alias, Effects out) {
    // A seed must not wait for a ping to the member that had its address before.
    reconnector.cancelTcpPing(address);
    if (!context.self().canDial(address) || streams.opening(address)) {
      return;
    }
    if (streams.count() < MAX_OPEN) {
      guard.join(address, 0, alias, out);
    } else if (queued.size() < MAX_QUEUED) {
      queued.putIfAbsent(address, alias);
    }
  }

  /** Dials queued addresses as streams end, so that unreachable seeds starve no others. */
  private void dialQueued(Effects out) {
    while (!queued.isEmpty() && streams.count() < MAX_OPEN) {
      Map.Entry<MemberAddress, Boolean> next = queued.entrySet().iterator().next();
      queued.remove(next.getKey());
      if (!context.self().leaving() && context.members().at(next.getKey()) == null) {
        dial(next.getKey(), next.getValue(), out);
      }
    }
  }

  /** This also repeats an address that was refused while the name's old owner seemed alive. */
  private void joinAnyMember(Effects out) {
    context.self().contested(false);
    Entry self = context.self().entry();
    for (Entry other :
        context.members().pickAtLeastOne(1, each -> each.is(MemberState.ALIVE) && each != self)) {
      dial(other.address(), false, out);
    }
  }
}
