package io.gossip.core.protocol;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Origin;
import io.gossip.core.message.Signer;
import io.gossip.core.message.Watch;
import io.gossip.core.protocol.context.Maintenance;
import io.gossip.core.protocol.context.MemberSignatures;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.detection.ResponsivenessProber;
import io.gossip.core.protocol.dispatch.PacketDelivery;
import io.gossip.core.protocol.dispatch.Rules;
import io.gossip.core.protocol.membership.Plausibility;
import io.gossip.core.protocol.sync.ClusterSearch;
import io.gossip.core.protocol.sync.PreviousCluster;
import io.gossip.core.protocol.sync.UnseenMembers;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Members;
import io.gossip.core.protocol.table.Self;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.LimitExceeded;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;

/**
 * One member's view of its group. Single-threaded; owns no socket, clock, thread or logger. It only
 * routes inputs; each rule has its own class beside it.
 */
public final class Swim {
  private final SwimContext core;
  private final Rules rules;
  private final ResponsivenessProber responsiveness;

  /**
   * @param versions six bytes: protocol min, max, current, delegate min, max, current
   * @param seeds {@code host:port} texts, resolved afresh each time
   */
  public Swim(
      String name,
      Bytes versions,
      ProtocolConfig config,
      List<String> seeds,
      RandomGenerator random,
      Encoded.Encoder encoder) {
    this.core = new SwimContext(name, versions, config, random, encoder);
    this.rules = new Rules(core, seeds);
    this.responsiveness = new ResponsivenessProber(core);
  }

  /** Puts a layer above; before the start, if at all. */
  public void under(Layer layer) {
    core.layer(layer);
    if (layer.marksMembers()) {
      core.members().layered();
    }
  }

  /** Shares identities with other peers of the process; before the start, if at all. */
  public void sharing(Identity.Pool identities) {
    core.identities(identities);
  }

  /**
   * Signs what this member says of itself, and believes others that sign only with their key;
   * before the start, if at all.
   *
   * @param listed public keys of members that are believed with no other, by name
   */
  public void signing(Signer signer, Map<String, Bytes> listed) {
    core.signatures(new MemberSignatures(signer, listed));
  }

  /** Sets the unsigned 32-bit ID by which other peers recognize this run; before the start. */
  public void runId(long id) {
    core.self().runId(id);
  }

  /** What the layer above may ask for. */
  public LayerDoor door() {
    return new LayerDoor(core, rules);
  }

  /** Sets the fine clock that round trips are measured with; called before each input. */
  public void at(long nanos) {
    core.nanos(nanos);
  }

  /** Sets whether this peer restarts under another name if its own is taken; before the start. */
  public void yieldsName(BooleanSupplier yields) {
    core.self().yieldsName(yields);
  }

  /** Keeps a leave from ending while broadcasts are unsent; before the start. */
  public void leaveWaitsWhile(BooleanSupplier unsent) {
    rules.leaver().waitWhile(unsent);
  }

  /** See {@link PreviousCluster#ignore}; before the start. */
  public void ignore(List<MemberAddress> addresses) {
    rules.previous().ignore(addresses);
  }

  /** See {@link PreviousCluster#resume}; before the start. */
  public void resume(
      List<String> oldSeeds, boolean labeled, Consumer<List<MemberAddress>> settled) {
    rules.previous().resume(oldSeeds, labeled, settled);
  }

  /** The previous run ended with a graceful leave; before the start. */
  public void leftBefore() {
    rules.unseen().leftBefore();
  }

  /** See {@link UnseenMembers#replaceWith}; before the start. */
  public void replaceUnseenWith(BooleanSupplier newcomer) {
    rules.unseen().replaceWith(newcomer);
  }

  /** See {@link PreviousCluster#refuses}. */
  public boolean refuses(MemberAddress from, GossipMessage request) {
    return rules.previous().refuses(from, request);
  }

  /** Whether this peer has rejoined its stored members because its new seeds were dead. */
  public boolean inPreviousCluster() {
    return rules.previous().returned();
  }

  /** See {@link PreviousCluster#foreignSeed}. */
  public Optional<MemberAddress> foreignSeed() {
    return rules.previous().foreignSeed();
  }

  /** Some of the running members from which this peer has moved away. */
  public List<MemberRecord> leftBehind() {
    return rules.leftBehind().responding();
  }

  /** Remembers a member of an earlier run: an address to try, or a tombstone. */
  public void remember(MemberRecord record) {
    if (core.self().is(record.name()) || core.members().get(record.name()) != null) {
      return;
    }
    rules.previous().remember(record);
    if (record.state().present()) {
      rules.rejoiner().remember(record.name(), record.address());
    }
  }

  /**
   * Announces this member and starts all rounds.
   *
   * @param incarnation 1 or more, never used before under this name
   */
  public void start(long now, MemberAddress address, Bytes meta, long incarnation, Effects out) {
    Self self = core.self();
    self.startedAt(now);
    enter(core.identity(self.name, address, meta, self.versions), incarnation);
    appear(now, "started", out);
    rules.start(out);
    after(now, out);
  }

  /**
   * Starts as one of a group that has been there for long: holds all of them alive and announced,
   * and has nothing to tell.
   *
   * @param group all members, this one included, each at incarnation 1
   */
  public void startAmong(long now, Identity own, List<Identity> group, Effects out) {
    core.members().expect(group.size());
    enter(own, 1);
    core.members().become(core.self().entry(), MemberState.ALIVE, now);
    for (Identity other : group) {
      if (!core.self().is(other.name())) {
        Entry entry = core.members().create(other);
        entry.incarnation(1);
        core.members().announced(entry, true);
        core.members().show(entry, true);
        core.members().become(entry, MemberState.ALIVE, now);
      }
    }
    rules.start(out);
    after(now, out);
  }

  /** Puts this member into its own table. */
  private void enter(Identity said, long incarnation) {
    Entry own = core.members().create(said);
    core.self().entry(own);
    own.incarnation(incarnation);
    core.members().announced(own, true);
    core.members().show(own, true);
  }

  /**
   * This peer has stood still for so many milliseconds, up to now: its timers came late by as much.
   * Comes before the wakeup that was late.
   */
  public void lagged(long now, long millis, Effects out) {
    if (core.health().stalled(now, millis)) {
      rules.paths().lagged();
      rules.prober().stoodStill(millis);
      after(now, out);
    }
  }

  /** The clock was set forward by so much: what was so for a minute still was, and lasts on. */
  public void clockSet(long now, long by, Effects out) {
    core.now(now);
    core.self().startedAt(core.self().startedAt() + by);
    core.members().all().forEach(entry -> entry.since(entry.since() + by));
    rules.rejoiner().clockSet(by);
    rules.maintenance().clockSet(now, by, out);
  }

  public void received(long now, Origin origin, GossipMessage message, Effects out) {
    // The ack of a waiting peer would carry its name to the cluster.
    if (rules.previous().ignores(origin.address()) || rules.pushPulls().nameWait().active()) {
      return;
    }
    if (message instanceof Ack ack
        && (responsiveness.acked(now, ack.seqNo()) || rules.paths().acked(ack.seqNo()))) {
      return;
    }
    core.health().messageReceived(now);
    core.noteDuplicate(message);
    message.deliverTo(new PacketDelivery(core, rules, now, origin.address(), out));
    after(now, out);
  }

  public void streamReceived(
      long now, long token, MemberAddress from, GossipMessage request, Effects out) {

    core.health().messageReceived(now);
    core.health().contactConfirmed(now);
    rules.server().received(now, token, from, request, out);
    after(now, out);
  }

  public void streamAnswered(long now, long token, GossipMessage answer, Effects out) {
    core.health().messageReceived(now);
    core.health().contactConfirmed(now);
    rules.client().answered(now, token, answer, out);
    after(now, out);
  }

  /** Reports that an outgoing stream has failed. The detail is for operators and may be empty. */
  public void streamFailed(long now, long token, StreamFailure why, String detail, Effects out) {
    rules.client().failed(now, token, why, detail, out);
    after(now, out);
  }

  /** A stream that watches another stands. */
  public void watchOpened(long now, long token, GossipMessage answer, Effects out) {
    core.health().messageReceived(now);
    if (answer instanceof Watch hello) {
      rules.watches().opened(now, token, hello, out);
    } else {
      out.closeWatch(token);
      rules.watches().ended(now, token, false, out);
    }
    after(now, out);
  }

  /** A stream that watches another has ended, or came to nothing. */
  public void watchEnded(long now, long token, Effects out) {
    rules.watches().ended(now, token, false, out);
    after(now, out);
  }

  /** Replaces {@link #watchEnded} if the other host sent a FIN, which a firewall does not do. */
  public void watchClosed(long now, long token, Effects out) {
    rules.watches().ended(now, token, true, out);
    after(now, out);
  }

  /** A stream by which another watched us has ended. */
  public void watcherEnded(long token) {
    rules.watches().watcherEnded(token);
  }

  /** Streams by which we watch others, or are watched. */
  public int watches() {
    return rules.watches().count();
  }

  /** Who watches a member and whom it watches; empty if nobody of that name is known. */
  public Optional<Ties> ties(String name) {
    return Optional.ofNullable(core.members().get(name)).map(rules.watches()::ties);
  }

  public void woken(long now, Wakeup wakeup, Effects out) {
    if (wakeup instanceof Wakeup.ResponsivenessDue) {
      responsiveness.due(now, out);
    } else {
      rules.woken(now, wakeup, out);
    }
    after(now, out);
  }

  /** Probes the members in use for a while, and returns those that have stopped responding. */
  public List<String> inUse(long now, Set<String> names, Effects out) {
    return responsiveness.inUse(now, names, out);
  }

  public void resolved(long now, String seed, List<MemberAddress> addresses, Effects out) {
    rules.rejoiner().resolved(seed, addresses, out);
    after(now, out);
  }

  /** Joins one address; {@code joinEnded} comes with the returned token. */
  public long join(MemberAddress address, Effects out) {
    return rules.rejoiner().join(address, out);
  }

  /**
   * Changes our metadata and tells everybody.
   *
   * @throws LimitExceeded if it is longer than 512 bytes; nothing is changed
   */
  public void setMeta(long now, Bytes meta, Effects out) {
    if (meta.length() > Plausibility.MAX_META_BYTES) {
      throw new LimitExceeded("tags", meta.length(), Plausibility.MAX_META_BYTES);
    }
    Entry own = core.self().entry();
    if (!meta.equals(own.meta())) {
      Identity said = core.identity(own.name(), own.address(), meta, own.versions());
      if (core.self().leaving()) {
        // A claim of ours would bring us back: whoever has left tells its tags when it returns.
        core.members().claimed(own, own.incarnation(), said);
        return;
      }
      core.members().claimed(own, own.incarnation() + 1, said);
      core.broadcast(own.name(), rules.refutation().claim());
      out.changed(new MemberChange(MemberEventType.UPDATE, own.record(now), ""));
      after(now, out);
    }
  }

  /**
   * Announces a maintenance, or ends it.
   *
   * @param millis for how long, up to seven days; 0 ends it
   */
  public void away(long now, long millis, Effects out) {
    if (millis < 0 || millis > Maintenance.MAX_MILLIS) {
      throw new IllegalArgumentException(
          "the maintenance duration must be between 0 and "
              + Maintenance.MAX_MILLIS
              + " ms, was "
              + millis);
    }
    Entry own = core.self().entry();
    rules.maintenance().begin(now, own, millis == 0 ? 0 : now + millis, out);
    core.members().claimed(own, own.incarnation() + 1);
    core.broadcast(own.name(), rules.refutation().claim());
    String reason = millis == 0 ? "ended maintenance" : "started maintenance";
    out.changed(new MemberChange(MemberEventType.UPDATE, own.record(now), reason));
    after(now, out);
  }

  /** Says goodbye and goes on answering; {@code leaveEnded} comes when it has been spread. */
  public void leave(long now, Effects out) {
    rules.leaver().start(now, out);
    after(now, out);
  }

  /** Comes back after a leave, above the incarnation that left. */
  public void rejoin(long now, Effects out) {
    if (!core.self().leaving()) {
      return;
    }
    core.now(now);
    core.self().leaving(false);
    core.self().merged(false);
    core.self().agreed(false);
    core.self().startedAlone(false);
    rules.leaver().cancel();
    Entry own = core.self().entry();
    core.members().claimed(own, own.incarnation() + 1);
    appear(now, "came back", out);
    rules.rejoiner().start(out);
    after(now, out);
  }

  /** Advertises another address from now on, and rejoins the cluster with it. */
  public void move(long now, MemberAddress address, Effects out) {
    Entry own = core.self().entry();
    MemberAddress before = own.address();
    Identity said = core.identity(own.name(), address, own.meta(), own.versions());
    core.moves().record(own, address);
    if (core.self().leaving()) {
      // A claim would bring this peer back. It announces the address when it rejoins.
      core.members().claimed(own, own.incarnation(), said);
      return;
    }
    core.queue().remove(before.toString()); // a refutation that names the old address
    core.members().claimed(own, own.incarnation() + 1, said);
    rules.refutation().announceMove(out);
    String reason = "moved from " + before + " to " + address;
    out.changed(new MemberChange(MemberEventType.UPDATE, own.record(now), reason));
    rules.watches().reconnect(out);
    rules.rejoiner().moved(out);
    after(now, out);
  }

  /** All members that are shown, in no particular order. */
  public List<MemberRecord> members(long now) {
    return core.members().shown().map(entry -> entry.record(now)).toList();
  }

  /** Names and incarnations of all that are shown as alive, this one included. */
  public void forEachAlive(ObjLongConsumer<String> visitor) {
    for (Entry entry : core.members().ring()) {
      if (entry.shown() && entry.visible() == MemberState.ALIVE) {
        visitor.accept(entry.name(), entry.incarnation());
      }
    }
  }

  public MemberCounts counts() {
    Members members = core.members();
    return new MemberCounts(
        members.count(MemberState.ALIVE),
        members.count(MemberState.SUSPECT),
        members.count(MemberState.LEAVING),
        members.count(MemberState.LEFT),
        members.count(MemberState.DEAD));
  }

  /** Our own incarnation. */
  public long incarnation() {
    return core.self().entry().incarnation();
  }

  public String name() {
    return core.self().name;
  }

  public boolean leaving() {
    return core.self().leaving();
  }

  /** Whether our view was once that of our group since we came, or nobody is there to have one. */
  public boolean settled() {
    return core.self().agreed() || core.self().ownSeed();
  }

  /** See {@link ClusterSearch#first}. */
  public boolean firstSeed() {
    return rules.rejoiner().search().first();
  }

  /** Whether this peer has stopped waiting as the {@link #firstSeed}, and has not settled since. */
  public boolean startedAlone() {
    return core.self().startedAlone() && !settled();
  }

  /** Whether a newcomer with this peer's seeds would find it or its cluster. */
  public boolean anySeedWorks() {
    return rules.rejoiner().anySeedWorks();
  }

  /** Whether a seed leads to another member of this peer's cluster. */
  public boolean seedIsMember() {
    return rules.rejoiner().seedIsMember();
  }

  /** Whether a seed other than this peer has not admitted it. */
  public boolean anySeedMissing() {
    return rules.rejoiner().outcomes().anyMissing(core.self().address());
  }

  /** The time at which this peer last received anything; {@link Long#MIN_VALUE} for never. */
  public long heardAt() {
    return core.health().heardAt();
  }

  public int healthScore() {
    return core.health().score();
  }

  /** Rumours waiting to be sent. */
  public int queued() {
    return core.queue().size() + core.lanes().size();
  }

  /** Names of the announced members that were last heard with another view than ours. */
  public List<String> differing() {
    return rules.agreement().names();
  }

  /** Members of the previous run that are not accounted for yet, sorted by name. */
  public List<String> unseen() {
    return rules.unseen().names();
  }

  /** Whether the last one to answer held our list of members, as it is now. */
  public boolean confirmed() {
    return rules.agreement().confirmed();
  }

  /** Who answers us and does not list us as present; empty if nobody, or if we are too young. */
  public Optional<NotListed> notListed() {
    return rules.pushPulls().joinVerifier().notListed();
  }

  /** A seed with the result of the last attempt to join it. */
  public String describeSeed(String seed) {
    return rules.rejoiner().outcomes().describe(seed);
  }

  /** The seeds for which this peer waits; none once it has found its cluster. */
  public List<String> unansweredSeeds() {
    return rules.rejoiner().search().unanswered();
  }

  /** What this peer waits for while its name is in use; otherwise empty. */
  public String awaitedName() {
    return rules.pushPulls().nameWait().reason();
  }

  /** The seeds that have responded to the initial join but have not listed this peer yet. */
  public List<String> awaitedSeeds() {
    return rules.pushPulls().joinVerifier().awaited();
  }

  /** The names of the running members whose firewall rejects this peer's connections, sorted. */
  public List<String> rejecting() {
    return rules.rejectedPorts().names();
  }

  /** The sorted names of the running members that this peer cannot reach over a transport. */
  public List<String> blocked(Transport transport) {
    return rules.paths().names(transport);
  }

  /** What we hold, as two numbers that peers with the same view share. */
  public Announcement.Digest digest() {
    return OwnWord.digest(core);
  }

  /** Sizes of all tables, for gauges and for tests of their bounds. */
  public Map<String, Integer> sizes() {
    Map<String, Integer> sizes = new HashMap<>();
    sizes.put("known", core.members().known());
    sizes.put("remembered", core.members().size());
    sizes.put("queue", core.queue().size());
    sizes.put("streams", rules.streams().count());
    return sizes;
  }

  private void appear(long now, String reason, Effects out) {
    Entry own = core.self().entry();
    core.members().become(own, MemberState.ALIVE, now);
    core.broadcast(own.name(), rules.refutation().claim());
    out.changed(new MemberChange(MemberEventType.JOIN, own.record(now), reason));
  }

  /** To be called after the layer above has acted by itself: its messages may want to leave. */
  public void settle(long now, Effects out) {
    after(now, out);
  }

  private void after(long now, Effects out) {
    core.now(now);
    if (core.members().digest().look(now, core.layer().beside())) {
      rules.watches().changed(out);
    }
    if (core.self().merged() && !core.self().agreed()) {
      core.self().agreed(rules.agreement().names().isEmpty());
    }
    rules.settleContacts(out);
    rules.rejoiner().noticeLosses(out);
    rules.cuts().settle(now, out);
    rules.eagerPush().settle(now, out);
    rules.gossiper().wakeIfNeeded(now, out);
    rules.leaver().endIfSpread(out);
  }
}
