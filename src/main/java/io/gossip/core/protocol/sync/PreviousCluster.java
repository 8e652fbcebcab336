package io.gossip.core.protocol.sync;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a restarted peer stays with its stored members. A wrong move splits a cluster,
 * and a wrong stay merges two. The peer has moved only if all of these hold:
 *
 * <ol>
 *   <li>Its old and new lists have no seed in common.
 *   <li>A new seed lists at least two live members that this peer has never known.
 *   <li>No stored member responds under a configured label or key.
 * </ol>
 */
@NullMarked
public final class PreviousCluster {
  /** How long one side may stay silent. Longer than a JVM caches a failed lookup. */
  private static final long WAIT_MILLIS = 15_000;

  /** Enough for a join in which TCP repeats a lost SYN. */
  private static final long JOIN_MILLIS = 2_000;

  private static final long NEVER = Long.MAX_VALUE;

  private enum Stage {
    /** Asks the seeds first, because a running peer cannot leave one cluster for another. */
    ASKING,
    /** Contacts the stored members too. */
    OPEN,
    /** Has rejoined the stored members before any seed has answered. */
    RETURNED,
    /** Joins a seed that is in another cluster. */
    MOVING,
    SETTLED
  }

  private final SwimContext context;
  private final Streams streams;
  private final List<String> seeds;
  private final SeedOutcomes outcomes;
  private final UnseenMembers unseen;
  private final LeftBehind leftBehind;

  /** The stored members by name, until this peer has settled. */
  private final Map<String, MemberRecord> stored = new LinkedHashMap<>();

  /** The stored members, while a contact with one could merge two clusters. */
  private final IgnoredMembers withheld;

  /** The members from which this run or an earlier one has moved away. */
  private final IgnoredMembers abandoned;

  /** The stored members that were present, and have not refused a connection. */
  private final Set<MemberAddress> mayRun = new HashSet<>();

  /** The stored members that have acknowledged their names. */
  private final Set<MemberAddress> running = new HashSet<>();

  /** The names of the stored members that were present. */
  private final Set<String> expected = new HashSet<>();

  /** The seeds that have answered without any other member. */
  private final Set<MemberAddress> loneSeeds = new HashSet<>();

  /** The failed members that have entered the table after the start. */
  private final Queue<String> unannounced = new ArrayDeque<>();

  private Stage stage = Stage.SETTLED;
  private boolean labeled;
  private Consumer<List<MemberAddress>> settled = ignored -> {};
  private @Nullable MemberAddress foreignSeed;
  private boolean roundDue;
  private boolean moved;

  /** The age of this run at which the wait of the current stage ends. */
  private long deadline = NEVER;

  public PreviousCluster(
      SwimContext context,
      Streams streams,
      List<String> seeds,
      SeedOutcomes outcomes,
      UnseenMembers unseen,
      LeftBehind leftBehind) {
    this.context = context;
    this.streams = streams;
    this.seeds = seeds;
    this.outcomes = outcomes;
    this.unseen = unseen;
    this.leftBehind = leftBehind;
    this.withheld = new IgnoredMembers(context);
    this.abandoned = new IgnoredMembers(context);
  }

  /** Continues to ignore the members from which an earlier run has moved away. Call it first. */
  public void ignore(List<MemberAddress> addresses) {
    addresses.forEach(abandoned::add);
  }

  /**
   * Compares the seeds with those of the previous run, before any stored member is added.
   *
   * @param labeled whether only members with this peer's label or key can respond to it
   * @param settled is called once the new seeds are those of this peer's cluster, with the
   *     addresses to {@link #ignore} in later runs
   */
  public void resume(
      List<String> oldSeeds, boolean labeled, Consumer<List<MemberAddress>> settled) {
    this.labeled = labeled;
    this.settled = settled;
    if (seeds.isEmpty() || Set.copyOf(seeds).equals(Set.copyOf(oldSeeds))) {
      return;
    }
    if (Collections.disjoint(seeds, oldSeeds)) {
      stage = labeled ? Stage.OPEN : Stage.ASKING;
    } else {
      settle();
    }
  }

  /** Adds a stored member. It stays out of the member table while this peer may have moved. */
  public void remember(MemberRecord member) {
    abandoned.remove(member.address());
    if (member.state().present()) {
      expected.add(member.name());
    }
    if (stage == Stage.SETTLED) {
      restore(member);
      return;
    }
    stored.put(member.name(), member);
    if (!labeled) {
      withheld.add(member.address());
    }
    if (member.state().present()) {
      mayRun.add(member.address());
    }
  }

  private void restore(MemberRecord member) {
    if (member.state().present()) {
      unseen.remember(member);
    } else if (context.members().get(member.name()) == null && !context.members().full()) {
      context.members().createGone(member);
    }
  }

  private void restoreLate(MemberRecord member) {
    if (member.state() == MemberState.DEAD && context.members().get(member.name()) == null) {
      unannounced.add(member.name());
    }
    restore(member);
  }

  /** Health follows the events, so it would miss a failed member that was listed without one. */
  private void announceRestored(Effects out) {
    for (String name = unannounced.poll(); name != null; name = unannounced.poll()) {
      Entry entry = context.members().get(name);
      if (entry != null && entry.is(MemberState.DEAD)) {
        MemberRecord record = entry.record(context.now());
        out.changed(
            new MemberChange(MemberEventType.UPDATE, record, "failed before this peer restarted"));
      }
    }
  }

  /** The stored members that had failed, while they are out of the member table. */
  Stream<MemberRecord> failed() {
    return returned()
        ? Stream.empty()
        : stored.values().stream().filter(member -> member.state() == MemberState.DEAD);
  }

  /** Whether the seeds have been replaced, and some stored member may still be running. */
  boolean mayRun() {
    // The ping of a stored member is canceled if its address is that of a seed.
    return !mayRun.isEmpty()
        && !outcomes.addresses().collect(Collectors.toSet()).containsAll(mayRun);
  }

  /** Whether this peer has found most of its stored members. */
  boolean foundAgain() {
    return 2 * present(expected).count() > expected.size();
  }

  /** Whether this peer has rejoined its stored members, and no seed is known to be among them. */
  public boolean returned() {
    return stage == Stage.RETURNED;
  }

  /** A seed that has answered from another cluster after this peer had {@link #returned}. */
  public Optional<MemberAddress> foreignSeed() {
    return Optional.ofNullable(foreignSeed);
  }

  /** Whether this run has forgotten its stored members. */
  boolean moved() {
    return moved;
  }

  /** Whether a seed's member list must pass {@link #mayJoin} first. */
  boolean undecided() {
    return stage != Stage.SETTLED && stage != Stage.MOVING;
  }

  /** Takes the member list of a seed, and returns whether to join that seed now. */
  boolean mayJoin(MemberAddress seed, PushPull list) {
    if (!undecided()) {
      return true;
    }
    if (isAnotherCluster(list, running)) {
      if (returned()) {
        foreignSeed = seed;
        outcomes.responded(seed, "");
      }
      return beginMove();
    }
    if (outcomes.addresses().noneMatch(seed::samePlace)) {
      return true; // A user's join of another address says nothing about the seeds.
    }
    if (stage == Stage.ASKING && live(list).count() < 2) {
      // It may be moving too, or may have just restarted. Another seed would show its cluster.
      loneSeeds.add(seed);
      waitForSeeds();
      return false;
    }
    if (stage == Stage.ASKING && isAnotherCluster(list, mayRun)) {
      // Stored members have new addresses or namesakes. The pings of their old addresses will tell.
      deadline = Math.min(deadline, age() + JOIN_MILLIS);
      return false;
    }
    stay();
    return true;
  }

  private Stream<NodeState> live(PushPull list) {
    return list.nodes().stream()
        .filter(node -> JoinVerifier.present(node) && !context.self().is(node.name()));
  }

  private boolean isAnotherCluster(PushPull list, Set<MemberAddress> occupied) {
    return live(list).filter(node -> isUnknown(node, occupied)).count() >= 2;
  }

  /** Clusters may share names, so a name counts as unknown while its owner runs elsewhere. */
  private boolean isUnknown(NodeState node, Set<MemberAddress> occupied) {
    Entry listed = context.members().get(node.name());
    if (listed != null) {
      return listed.is(MemberState.ALIVE) && !listed.address().samePlace(node.address());
    }
    MemberRecord member = stored.get(node.name());
    return member == null
        || (occupied.contains(member.address()) && !member.address().samePlace(node.address()));
  }

  private boolean beginMove() {
    // A join that is under way may be announcing this peer to a stored member.
    if (returned() || (!labeled && streams.joining())) {
      return false;
    }
    stage = Stage.MOVING;
    deadline = labeled ? age() + WAIT_MILLIS : 0;
    if (!labeled) {
      stored.values().forEach(member -> withheld.add(member.address()));
    }
    return true;
  }

  /** A failed or stored member has acknowledged its name. Returns whether to join it. */
  boolean mayRejoin(MemberAddress member) {
    if (labeled && stage != Stage.SETTLED) {
      stay();
    } else if (undecided()) {
      running.add(member);
    }
    return !ignores(member);
  }

  /** No process listens at the address of a failed or stored member. */
  void refused(MemberAddress member) {
    mayRun.remove(member);
  }

  /** Whether to ignore a packet from this address. */
  public boolean ignores(MemberAddress from) {
    if (withheld.contains(from)) {
      waitForSeeds();
      return true;
    }
    return abandoned.contains(from);
  }

  /** Whether to refuse a stream. */
  public boolean refuses(MemberAddress from, GossipMessage request) {
    boolean refused =
        (request instanceof PushPull list && list.join() && !list.nodes().isEmpty())
            ? refusesJoin(list)
            : withheld.sent(from, request);
    if (refused) {
      waitForSeeds();
    }
    return refused || abandoned.sent(from, request);
  }

  /** The members of the new cluster may find this peer first, if their seeds include it. */
  private boolean refusesJoin(PushPull list) {
    if (undecided()
        && !returned()
        && IgnoredMembers.sender(list).filter(node -> stored.containsKey(node.name())).isEmpty()
        && isAnotherCluster(list, running)) {
      return !beginMove();
    }
    return stage == Stage.ASKING;
  }

  /** The wait starts at the first contact, so that a late network does not use it up. */
  private void waitForSeeds() {
    if (stage == Stage.ASKING && deadline == NEVER) {
      deadline = age() + WAIT_MILLIS;
      if (age() < ClusterSearch.WAIT_MILLIS) {
        // Services would otherwise go on alone although their cluster responds.
        deadline = Math.min(deadline, ClusterSearch.WAIT_MILLIS - JOIN_MILLIS);
      }
      roundDue = true;
    }
  }

  private long age() {
    return context.now() - context.self().startedAt();
  }

  /**
   * Called after every input.
   *
   * @param seedIsMember whether a seed leads to another member of this peer's cluster
   * @return whether to contact the seeds and the stored members at once
   */
  boolean update(BooleanSupplier seedIsMember, Effects out) {
    if (stage == Stage.MOVING) {
      finishMove(out);
    } else if (undecided()) {
      lookForStay(seedIsMember);
    }
    announceRestored(out);
    boolean due = roundDue;
    roundDue = false;
    return due;
  }

  private void lookForStay(BooleanSupplier seedIsMember) {
    // A peer that is its only seed names no other cluster, like one without seeds.
    if (context.self().ownSeed() || seedIsMember.getAsBoolean() || (labeled && listsStored())) {
      mayRun.clear();
      stay();
    } else if (stage == Stage.ASKING && hasAskedEnough()) {
      open();
      if (!loneSeeds.isEmpty()) {
        stay();
      }
    }
    if (stage == Stage.OPEN && listsStored()) {
      stored.values().forEach(this::restoreLate);
      stage = Stage.RETURNED;
    }
  }

  private boolean hasAskedEnough() {
    MemberAddress self = context.self().address();
    if (!outcomes.moreUnansweredThan(loneSeeds.size(), self, loneSeeds::contains)) {
      deadline = Math.min(deadline, age() + JOIN_MILLIS);
    }
    return age() >= deadline
        || stored.isEmpty()
        || context.others() > 0
        || !outcomes.moreUnansweredThan(0, self, loneSeeds::contains);
  }

  private boolean listsStored() {
    return present(stored.keySet()).findAny().isPresent();
  }

  private Stream<Entry> present(Set<String> names) {
    return context.members().ring().stream()
        .filter(entry -> entry.present() && names.contains(entry.name()));
  }

  private void open() {
    roundDue |= stage == Stage.ASKING;
    stage = Stage.OPEN;
    withheld.clear();
  }

  private void stay() {
    if (!returned()) {
      open();
      stored.values().forEach(this::restoreLate);
    }
    settle();
  }

  private void finishMove(Effects out) {
    if (labeled && listsStored()) {
      stay();
    } else if (context.self().arrived() && age() >= deadline) {
      stored.values().forEach(member -> abandon(member, out));
      moved = true;
      out.changedCluster();
      settle();
    }
  }

  private void abandon(MemberRecord member, Effects out) {
    if (context.members().at(member.address()) == null) {
      leftBehind.add(member);
      if (!labeled) { // Otherwise, even a late response shows that the cluster is the same.
        abandoned.add(member.address());
      }
    }
    if (context.members().get(member.name()) == null) {
      MemberRecord gone = UnseenMembers.inState(member, MemberState.LEFT, context.now());
      out.changed(
          new MemberChange(MemberEventType.REAP, gone, "not in the cluster of the new seeds"));
    }
  }

  private void settle() {
    stage = Stage.SETTLED;
    stored.clear();
    withheld.clear();
    settled.accept(abandoned.addresses());
  }
}
