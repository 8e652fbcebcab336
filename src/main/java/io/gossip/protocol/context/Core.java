package io.gossip.protocol.context;

import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.MemberAddress;
import io.gossip.message.Alive;
import io.gossip.message.Encoded;
import io.gossip.message.GossipMessage;
import io.gossip.message.Signature;
import io.gossip.message.Versions;
import io.gossip.protocol.Formulas;
import io.gossip.protocol.Identity;
import io.gossip.protocol.Lane;
import io.gossip.protocol.ProtocolConfig;
import io.gossip.protocol.queue.BroadcastQueue;
import io.gossip.protocol.queue.Budget;
import io.gossip.protocol.queue.Heard;
import io.gossip.protocol.queue.Lanes;
import io.gossip.protocol.queue.Rumours;
import io.gossip.protocol.table.Entry;
import io.gossip.protocol.table.Members;
import io.gossip.protocol.table.Self;
import io.gossip.protocol.table.Suspicion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.random.RandomGenerator;

/** What all rules of one peer share. */
public record Core(
    Self self,
    Members members,
    BroadcastQueue queue,
    Lanes lanes,
    Judgement judgement,
    ProtocolConfig config,
    RandomGenerator random,
    Encoded.Encoder encoder,
    SeqNos seqNos,
    Above above,
    Rumours rumours,
    Budget budget) {
  /** Others in a group up to which every rumour is sent to each. */
  private static final int SMALL_GROUP = 8;

  public static Core of(
      String name,
      Bytes versions,
      ProtocolConfig config,
      RandomGenerator random,
      Encoded.Encoder encoder) {
    Self self = new Self(name, versions);
    Members members = new Members(random, config.memory().maxMembers());
    return new Core(
        self,
        members,
        new BroadcastQueue(),
        new Lanes(),
        new Judgement(self, members, config),
        config,
        random,
        encoder,
        new SeqNos(),
        new Above(),
        new Rumours(config.spreading().atOnce()),
        new Budget(config.spreading().packetsPerSecond()));
  }

  /** Queues a rumour in place of an older one of the same name. */
  public void broadcast(String name, GossipMessage rumour) {
    if (rumours.silent() && !self.is(name) && members.get(name) != null) {
      return;
    }
    Encoded passed = rumours.passed(rumour);
    Encoded encoded = passed == null ? encoder.encode(rumour) : passed;
    queue.add(name, encoded);
    rumours.tellLatest(above.now, queue, name, encoded);
  }

  /** Queues a message of the layer above. */
  public void broadcast(Lane lane, Encoded message) {
    String key = lanes.add(lane, message);
    rumours.tell(above.now, lanes.queue(lane), key, message);
  }

  /** Queues a change of state in place of an older one of the same name. */
  public void broadcastState(String name, Encoded message) {
    lanes.add(Lane.NOTICE, name, message);
    rumours.tellLatest(above.now, lanes.queue(Lane.NOTICE), name, message);
  }

  /** Queues the intent of a member to leave, in place of an older one. */
  public void broadcastLeave(String member, Encoded message) {
    String key = lanes.addLeave(member, message);
    rumours.tell(above.now, lanes.queue(Lane.INTENT), key, message);
  }

  /** Another has told us something: if we had it, it need not be sent so often any more. */
  public void echo(GossipMessage message) {
    Heard heard = rumours.echo(message);
    if (heard != null && config.spreading().feedback()) {
      heard.queue.sent(heard.key, heard.rumour, Heard.ECHO_WORTH, retransmitLimit());
    }
  }

  /** Where all are ours, whole rumours have left at once, and the rest is repaired by numbers. */
  public void dropUnheard() {
    if (!members.strangers() && config.spreading().tree()) {
      queue.clear();
      lanes.clear();
    }
  }

  /** Whether a member is told what we have and asks for what it misses; {@code null} is not. */
  public boolean byNumber(Entry member) {
    return member != null
        && member.ours()
        && config.spreading().feedback()
        && config.spreading().tree();
  }

  /** Members that one sends a fresh rumour to. */
  public int fanOut() {
    return fanOut(members.known());
  }

  /** Members that one sends a fresh rumour to: with two more than ln(n) few are missed. */
  public static int fanOut(int n) {
    return (int) Math.ceil(Math.log(Math.max(1, n))) + 2;
  }

  /**
   * What a change of this row rests on.
   *
   * @param by whose word it is
   * @param via who handed it to us; {@code null} if it is our own finding
   * @param suspicion that begins or ends; may be {@code null}
   */
  public Evidence evidence(Entry entry, String by, MemberAddress via, Suspicion suspicion) {
    return new Evidence(
        by,
        Optional.ofNullable(via),
        Optional.ofNullable(suspicion).map(Suspicion::accusation),
        suspicion == null ? List.of() : suspicion.attempts(),
        Double.isNaN(entry.rttMillis())
            ? OptionalDouble.empty()
            : OptionalDouble.of(entry.rttMillis()),
        judgement.health().score());
  }

  /**
   * What a member says of itself, shared with all who hold the same.
   *
   * @param before versions that hold if it says nothing of them now
   */
  public Identity identity(Alive claim, Bytes before) {
    Bytes versions = claim.versions();
    if (versions.length() < Versions.BYTES) {
      versions = before;
    } else if (versions.length() > Versions.BYTES) {
      versions = versions.slice(0, Versions.BYTES);
    }
    Signature signature = Signature.in(claim.announcement());
    return identity(claim.node(), claim.address(), claim.meta(), versions, signature);
  }

  public Identity identity(String name, MemberAddress address, Bytes meta, Bytes versions) {
    return identity(name, address, meta, versions, Signature.NONE);
  }

  private Identity identity(
      String name, MemberAddress address, Bytes meta, Bytes versions, Signature signature) {
    // Nearly all speak as we do.
    Bytes same = versions.equals(self.versions) ? self.versions : versions;
    return above.identities.shared(new Identity(name, address, meta, same, signature));
  }

  /** A member that comes and goes collects a penalty. */
  public void flapped(long now, Entry entry, boolean failed) {
    long halfLife = config.operations().flapHalfLifeMillis();
    if (halfLife > 0 && failed) {
      entry.remarked().returned(now, halfLife);
    } else if (halfLife > 0) {
      entry.remarked().refuted(now, halfLife);
    }
  }

  public long nextSeqNo() {
    return seqNos.next();
  }

  /** Members besides us that are taken for present. */
  public int others() {
    return members.othersThan(self.entry);
  }

  /** Whether another member is present and announced. */
  public boolean oneOfOurs(Entry entry) {
    return entry != self.entry && entry.present() && entry.announced();
  }

  /** The same, or said to be so by others. */
  public boolean maybeOurs(Entry entry) {
    return entry != self.entry && entry.present() && entry.ours();
  }

  /** Whether any other member is one of ours, or said to be. */
  public boolean accompaniedByOurs() {
    for (Entry entry : members.ring()) {
      if (maybeOurs(entry)) {
        return true;
      }
    }
    return false;
  }

  /** Whether anything waits to be gossiped. */
  public boolean silent() {
    return queue.isEmpty() && lanes.isEmpty();
  }

  /**
   * How often a rumour is sent: memberlist's figure, but in a small group at least once for each
   * other member, because there every copy that is saved may be one that was needed.
   */
  public int retransmitLimit() {
    int n = members.known();
    int once = config.departures().everyoneInTurn() ? Math.min(n - 1, SMALL_GROUP) : 0;
    return Math.max(once, Formulas.retransmitLimit(config.gossip().retransmitMult(), n));
  }
}
