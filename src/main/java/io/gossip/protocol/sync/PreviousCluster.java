package io.gossip.protocol.sync;

import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.message.Announcement;
import io.gossip.message.GossipMessage;
import io.gossip.message.Ping;
import io.gossip.message.PushPull;
import io.gossip.protocol.Effects;
import io.gossip.protocol.MemberChange;
import io.gossip.protocol.MemberRecord;
import io.gossip.protocol.context.SwimContext;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a peer whose seeds were replaced from merging their cluster with that of its previous run.
 *
 * <p>The peer sets its stored members aside, and joins through the seeds. It then forgets the
 * stored members that are not there. If the seeds are dead, it returns to the stored members
 * instead, and no longer joins a seed that is outside their cluster.
 */
@NullMarked
public final class PreviousCluster {
  /** How long the seeds come first. Longer than the 10 s for which a JVM caches a failed lookup. */
  private static final long SEED_WAIT_MILLIS = 15_000;

  /** Beyond this number, the addresses of the earliest moves are dropped. */
  private static final int MAX_IGNORED = 20_000;

  private enum Stage {
    SETTLED,
    MOVING,
    RETURNED
  }

  private final SwimContext context;
  private final List<MemberRecord> setAside = new ArrayList<>();

  /** The addresses of the members that are set aside and may still run. */
  private final Set<MemberAddress> withheld = new LinkedHashSet<>();

  /** The addresses of the members from which this peer has moved away. */
  private final Set<MemberAddress> ignored = new LinkedHashSet<>();

  private Stage stage = Stage.SETTLED;
  private BiConsumer<Boolean, List<MemberAddress>> settled = (moved, addresses) -> {};

  /**
   * The first contact with a withheld member, or -1. The wait starts there, so that a network that
   * comes up late does not use it up.
   */
  private long contactAt = -1;

  public PreviousCluster(SwimContext context) {
    this.context = context;
  }

  /** Continues to ignore the members from which an earlier run has moved away. */
  public void ignore(List<MemberAddress> addresses) {
    addresses.forEach(address -> ignored.add(address.folded()));
  }

  /**
   * Declares that the seeds were replaced, before any stored member is added.
   *
   * @param listener is called once this peer is in the cluster of its seeds, with whether it has
   *     forgotten the stored members, and the addresses to {@link #ignore} in later runs
   */
  public void seedsReplaced(BiConsumer<Boolean, List<MemberAddress>> listener) {
    stage = Stage.MOVING;
    settled = listener;
  }

  /** Takes a stored member, and returns whether it must stay out of the member table. */
  public boolean setsAside(MemberRecord member) {
    ignored.remove(member.address().folded());
    if (stage != Stage.MOVING) {
      return false;
    }
    setAside.add(member);
    if (member.state() != MemberState.LEFT) {
      withheld.add(member.address().folded());
    }
    return true;
  }

  /** Whether this peer has rejoined its stored members, and no seed is known to be among them. */
  public boolean returned() {
    return stage == Stage.RETURNED;
  }

  /**
   * Whether to ignore a message from this address. The previous cluster keeps pinging a peer that
   * ended without a leave, and would join it after one ack.
   */
  public boolean ignores(MemberAddress from) {
    if (withheld.isEmpty() && ignored.isEmpty()) {
      return false;
    }
    if (withheld.contains(from.folded())) {
      contactAt = contactAt < 0 ? context.now() : contactAt;
      return !waitOver();
    }
    if (ignored.contains(from.folded())
        && context.members().shown().anyMatch(entry -> entry.address().samePlace(from))) {
      ignored.remove(from.folded());
    }
    return ignored.contains(from.folded());
  }

  /**
   * Whether to refuse a stream. A join is accepted: its sender may be moving too, with this peer as
   * its seed.
   */
  public boolean refuses(MemberAddress from, GossipMessage request) {
    if (withheld.isEmpty() && ignored.isEmpty()) {
      return false;
    }
    if (request instanceof Ping ping && !ping.node().isEmpty()) {
      return ping.source().answerable() ? ignores(ping.source().address()) : ignoresHost(from);
    }
    if (request instanceof PushPull exchange && !exchange.join() && !exchange.nodes().isEmpty()) {
      return exchange.nodes().stream()
          .filter(node -> node.announcement().field(Announcement.Speaker.class) != null)
          .findFirst()
          .map(speaker -> ignores(speaker.address()))
          .orElseGet(() -> ignoresHost(from));
    }
    // The remaining pings and exchanges are joins, or come from commands that only read.
    return !(request instanceof Ping || request instanceof PushPull) && ignoresHost(from);
  }

  /**
   * A stream's source port identifies no member, so a host that also runs a listed member is
   * served.
   */
  private boolean ignoresHost(MemberAddress from) {
    Bytes ip = from.folded().ip();
    List<MemberAddress> onHost =
        Stream.concat(withheld.stream(), ignored.stream())
            .filter(address -> address.ip().equals(ip))
            .toList();
    return onHost.stream().anyMatch(this::ignores)
        && context
            .members()
            .shown()
            .noneMatch(
                entry ->
                    !context.self().is(entry.name()) && entry.address().folded().ip().equals(ip));
  }

  /** The start of the wait for the seeds, or -1 if this peer is not waiting. */
  long waitingSince() {
    return stage == Stage.MOVING ? contactAt : -1;
  }

  private boolean waitOver() {
    return contactAt >= 0 && context.now() - contactAt >= SEED_WAIT_MILLIS;
  }

  /**
   * Decides which cluster this peer is in. Called after every input.
   *
   * @param seedIsMember whether a seed leads to another member of this peer's cluster
   * @return whether the stored members have just been forgotten
   */
  boolean update(BooleanSupplier seedIsMember, Effects out) {
    if (stage == Stage.SETTLED) {
      return false;
    }
    // A peer that is its only seed names no other cluster, like one without seeds.
    if (context.self().ownSeed() || (returned() && seedIsMember.getAsBoolean())) {
      settle(false);
    } else if (stage == Stage.MOVING && context.self().arrived()) {
      if (!waitOver()
          || seedIsMember.getAsBoolean()
          || withheld.stream().allMatch(address -> context.members().at(address) == null)) {
        forget(out);
        settle(true);
        return true;
      }
      stage = Stage.RETURNED;
      withheld.clear();
    }
    return false;
  }

  private void forget(Effects out) {
    for (MemberRecord member : setAside) {
      if (context.members().get(member.name()) == null) {
        if (member.state() != MemberState.LEFT) {
          ignored.add(member.address().folded());
        }
        MemberRecord gone = UnseenMembers.inState(member, MemberState.LEFT, context.now());
        out.changed(
            new MemberChange(MemberEventType.REAP, gone, "not in the cluster of the new seeds"));
      }
    }
    ignored.removeAll(
        ignored.stream()
            .limit(Math.max(0, ignored.size() - MAX_IGNORED))
            .collect(Collectors.toSet()));
  }

  private void settle(boolean moved) {
    stage = Stage.SETTLED;
    setAside.clear();
    withheld.clear();
    settled.accept(moved, List.copyOf(ignored));
  }

  /** The clock was set forward: durations stay as they were. */
  void clockSet(long by) {
    contactAt += contactAt < 0 ? 0 : by;
  }
}
