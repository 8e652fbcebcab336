package io.gossip.core.protocol.context;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Run;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Versions;
import io.gossip.core.protocol.Formulas;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.Layer;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.queue.BroadcastQueue;
import io.gossip.core.protocol.queue.Budget;
import io.gossip.core.protocol.queue.Heard;
import io.gossip.core.protocol.queue.Lanes;
import io.gossip.core.protocol.queue.Rumours;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Members;
import io.gossip.core.protocol.table.Moves;
import io.gossip.core.protocol.table.Self;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.MemberAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The state that all protocol handlers of one peer share. */
public final class SwimContext {
  /** Up to this number of other members, each update is sent at least once per member. */
  private static final int SMALL_CLUSTER = 8;

  private final Self self;
  private final Members members;
  private final Moves moves = new Moves();
  private final BroadcastQueue queue = new BroadcastQueue();
  private final Lanes lanes = new Lanes();
  private final LocalHealth health;
  private final ProtocolConfig config;
  private final RandomGenerator random;
  private final Encoded.Encoder encoder;
  private final Rumours rumours;
  private final Budget budget;

  private Layer layer = Layer.NONE;
  private Identity.Pool identities = Identity.Pool.NONE;
  private MemberSignatures signatures = MemberSignatures.OFF;
  private long nanos;
  private long now;
  private long lastSeqNo;

  public SwimContext(
      String name,
      Bytes versions,
      ProtocolConfig config,
      RandomGenerator random,
      Encoded.Encoder encoder) {
    this.config = config;
    this.random = random;
    this.encoder = encoder;
    self = new Self(name, versions);
    members = new Members(random, config.memory().maxMembers());
    health = new LocalHealth(self, members, config);
    rumours = new Rumours(config.spreading().atOnce());
    budget = new Budget(config.spreading().packetsPerSecond());
  }

  public Self self() {
    return self;
  }

  public Members members() {
    return members;
  }

  public Moves moves() {
    return moves;
  }

  public BroadcastQueue queue() {
    return queue;
  }

  public Lanes lanes() {
    return lanes;
  }

  public LocalHealth health() {
    return health;
  }

  public ProtocolConfig config() {
    return config;
  }

  public RandomGenerator random() {
    return random;
  }

  public Encoded.Encoder encoder() {
    return encoder;
  }

  public Rumours rumours() {
    return rumours;
  }

  public Budget budget() {
    return budget;
  }

  public Layer layer() {
    return layer;
  }

  public void layer(Layer layer) {
    this.layer = layer;
  }

  public void identities(Identity.Pool identities) {
    this.identities = identities;
  }

  public MemberSignatures signatures() {
    return signatures;
  }

  public void signatures(MemberSignatures signatures) {
    this.signatures = signatures;
  }

  /** The monotonic time of the current input, for measuring round trips. */
  public long nanos() {
    return nanos;
  }

  public void nanos(long nanos) {
    this.nanos = nanos;
  }

  /** The time of the last completed input, in epoch milliseconds. */
  public long now() {
    return now;
  }

  public void now(long now) {
    this.now = now;
  }

  /** Returns a new ping sequence number. It wraps at 32 bits, as on the wire. */
  public long nextSeqNo() {
    lastSeqNo = (lastSeqNo + 1) & 0xffff_ffffL;
    return lastSeqNo;
  }

  /** Queues a membership update, replacing an older one about the same member. */
  public void broadcast(String name, GossipMessage update) {
    if (rumours.silent() && !self.is(name) && members.get(name) != null) {
      return;
    }
    Encoded passed = rumours.passed(update);
    Encoded encoded = passed == null ? encoder.encode(update) : passed;
    queue.add(name, encoded);
    rumours.tellLatest(now, queue, name, encoded);
  }

  /** Queues a message of the upper layer, and returns its key in the lane. */
  public String broadcast(Lane lane, Encoded message) {
    String key = lanes.add(lane, message);
    if (lane == Lane.EVENT) {
      rumours.tellEvent(now, lanes.queue(lane), key, message);
    } else {
      rumours.tell(now, lanes.queue(lane), key, message);
    }
    return key;
  }

  /** Queues a shared state update, replacing an older one of the same name. */
  public void broadcastState(String name, Encoded message) {
    lanes.add(Lane.NOTICE, name, message);
    rumours.tellLatest(now, lanes.queue(Lane.NOTICE), name, message);
  }

  /** Queues a member's leave intent, replacing an older one. */
  public void broadcastLeave(String member, Encoded message) {
    String key = lanes.addLeave(member, message);
    rumours.tell(now, lanes.queue(Lane.INTENT), key, message);
  }

  /** Reduces the remaining transmissions of a received message if it is already queued. */
  public void noteDuplicate(GossipMessage message) {
    Heard heard = rumours.echo(message);
    if (heard != null && config.spreading().feedback()) {
      heard.countSent(Heard.ECHO_WORTH, retransmitLimit());
    }
  }

  /** Whether nothing is waiting to be gossiped. */
  public boolean queuesEmpty() {
    return queue.isEmpty() && lanes.isEmpty();
  }

  /** Whether gossip to this member carries message IDs instead of whole updates. */
  public boolean usesLazyPush(@Nullable Entry member) {
    return member != null
        && member.ours()
        && config.spreading().feedback()
        && config.spreading().tree();
  }

  /** The number of members that a new update is sent to immediately. */
  public int fanOut() {
    return fanOut(members.known());
  }

  /** The fan-out for {@code n} members. With ln(n) + 2 targets per sender, few are missed. */
  public static int fanOut(int n) {
    return (int) Math.ceil(Math.log(Math.max(1, n))) + 2;
  }

  /**
   * How often an update is sent. This is memberlist's limit, raised in a small cluster to one
   * transmission per member, because there is little redundancy to make up for a missed one.
   */
  public int retransmitLimit() {
    int n = members.known();
    int once = config.departures().everyoneInTurn() ? Math.min(n - 1, SMALL_CLUSTER) : 0;
    return Math.max(once, Formulas.retransmitLimit(config.gossip().retransmitMult(), n));
  }

  /**
   * The evidence for a state change of a member.
   *
   * @param by the member that made the claim
   * @param via the sender of the message, or {@code null} for a local observation
   * @param suspicion the suspicion that begins or ends, if any
   */
  public Evidence evidence(
      Entry entry, String by, @Nullable MemberAddress via, @Nullable Suspicion suspicion) {
    return new Evidence(
        by,
        Optional.ofNullable(via),
        Optional.ofNullable(suspicion).map(Suspicion::accusation),
        suspicion == null ? List.of() : suspicion.attempts(),
        Double.isNaN(entry.rttMillis())
            ? OptionalDouble.empty()
            : OptionalDouble.of(entry.rttMillis()),
        health.score());
  }

  /**
   * The pooled identity that an alive message describes.
   *
   * @param before the versions to keep if the message has none
   */
  public Identity identity(Alive claim, Bytes before) {
    Bytes versions = claim.versions();
    if (versions.length() < Versions.BYTES) {
      versions = before;
    } else if (versions.length() > Versions.BYTES) {
      versions = versions.slice(0, Versions.BYTES);
    }
    Signature signature = Signature.in(claim.announcement());
    return identity(
        claim.node(), claim.address(), claim.meta(), versions, signature, Run.of(claim));
  }

  public Identity identity(String name, MemberAddress address, Bytes meta, Bytes versions) {
    return identity(name, address, meta, versions, Signature.NONE, Run.NONE);
  }

  private Identity identity(
      String name,
      MemberAddress address,
      Bytes meta,
      Bytes versions,
      Signature signature,
      Run run) {
    // Most members have the same versions as this one, so they can share the object.
    Bytes same = versions.equals(self.versions) ? self.versions : versions;
    return identities.shared(new Identity(name, address, meta, same, signature, run));
  }

  /** Adds a flap penalty for a member that returned after a failure or refuted a suspicion. */
  public void recordFlap(long now, Entry entry, boolean failed) {
    long halfLife = config.operations().flapHalfLifeMillis();
    if (halfLife > 0 && failed) {
      entry.remarked().returned(now, halfLife);
    } else if (halfLife > 0) {
      entry.remarked().refuted(now, halfLife);
    }
  }

  /** The number of present members other than this one. */
  public int others() {
    return members.othersThan(self.entry());
  }

  /** Whether another member is present and has itself announced that it is a vertx-gossip peer. */
  public boolean isConfirmedPeer(Entry entry) {
    return entry != self.entry() && entry.present() && entry.announced();
  }

  /** Whether another member is present and is a vertx-gossip peer according to any source. */
  public boolean isPeer(Entry entry) {
    return entry != self.entry() && entry.present() && entry.ours();
  }

  /** Whether {@link #isPeer} holds for any member. */
  public boolean hasPeers() {
    for (Entry entry : members.ring()) {
      if (isPeer(entry)) {
        return true;
      }
    }
    return false;
  }
}
