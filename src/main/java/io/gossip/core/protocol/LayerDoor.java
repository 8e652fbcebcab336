package io.gossip.core.protocol;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Repair;
import io.gossip.core.message.Run;
import io.gossip.core.message.Signature;
import io.gossip.core.message.UserMessage;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.dispatch.Rules;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.RumourId;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** What the layer above may ask of SWIM and tell it. */
public final class LayerDoor {
  private final SwimContext core;
  private final Rules rules;

  LayerDoor(SwimContext core, Rules rules) {
    this.core = core;
    this.rules = rules;
  }

  /**
   * Gossips a message to everybody, in a queue of its own.
   *
   * @return false if it fits no packet: it would never be sent and never leave the queue
   */
  public boolean broadcast(Lane lane, Bytes payload) {
    Encoded message = core.encoder().encode(new UserMessage(payload));
    if (message.size() > Packer.room(core.config())) {
      return false;
    }
    core.broadcast(lane, message);
    return true;
  }

  /**
   * Gossips that a member means to leave. The word of SWIM that it has left waits until this has
   * been sent: a Serf agent that hears of the death first takes it for a failure.
   *
   * @return false if it fits no packet
   */
  public boolean broadcastLeave(String member, Bytes payload) {
    Encoded message = core.encoder().encode(new UserMessage(payload));
    if (message.size() > Packer.room(core.config())) {
      return false;
    }
    core.broadcastLeave(member, message);
    return true;
  }

  /**
   * Gossips a notice to all announced members.
   *
   * @return false if it fits no packet
   */
  public boolean broadcast(Notice notice) {
    Encoded message = core.encoder().encode(notice);
    if (message.size() > Packer.room(core.config())) {
      return false;
    }
    if (core.hasPeers()) {
      core.broadcast(Lane.NOTICE, message);
    }
    return true;
  }

  /**
   * Queues one of the application's broadcasts for {@link #sendOffered}, at a pace that loses none.
   * An event that fits no packet is accepted, and spreads through push/pulls.
   *
   * @return tells whether it has been sent; empty if it must be offered again
   */
  public Optional<BooleanSupplier> offer(Lane lane, GossipMessage broadcast) {
    Encoded message = core.encoder().encode(broadcast);
    if (message.size() > Packer.room(core.config()) || (lane == Lane.NOTICE && !core.hasPeers())) {
      return Optional.of(() -> true);
    }
    boolean atOnce = core.config().spreading().atOnce();
    if (core.others() > 0
        && (atOnce ? !rules.eagerPush().admit(core.now(), lane, message) : full(lane))) {
      return Optional.empty();
    }
    String key = core.broadcast(lane, message);
    return Optional.of(() -> atOnce || core.others() == 0 || !core.lanes().queue(lane).unsent(key));
  }

  /**
   * Sends what has been offered in this input, so that no pause can make an event's time old.
   * Without {@code gossipAtOnce}, it waits for the gossip interval instead.
   */
  public void sendOffered(Lane lane, Effects out) {
    if (core.config().spreading().atOnce()) {
      rules.eagerPush().sendAdmitted(core.now(), lane, out);
    }
  }

  /** The time until the packet budget has room for another {@link #offer}, in milliseconds. */
  public long offerDelay(Lane lane) {
    return rules.eagerPush().admitDelay(core.now(), lane);
  }

  /** Sets the time of an input that the protocol itself does not see. */
  public void at(long now) {
    core.now(now);
  }

  /** Sends the latest broadcasts now if none were sent just before, because a caller is waiting. */
  public void sendIfIdle(long now, Effects out) {
    core.now(now);
    rules.eagerPush().sendIfIdle(now, out);
  }

  /** Sends the broadcasts that wait to share a packet with later ones. */
  public void flush(long now, Effects out) {
    core.now(now);
    rules.eagerPush().due(now, out);
  }

  /**
   * Gossips what keeps our peers equal to all announced members, in place of an older message of
   * the same name.
   *
   * @return false if it fits no packet
   */
  public boolean broadcast(String name, Repair repair) {
    Encoded message = core.encoder().encode(repair);
    if (message.size() > Packer.room(core.config())) {
      return false;
    }
    if (core.hasPeers()) {
      if (RumourId.of(repair) == RumourId.NONE) {
        core.lanes().add(Lane.STATE, name, message);
      } else {
        core.broadcastState(name, message);
      }
    }
    return true;
  }

  /** Whether another message in this lane would displace one that has never been sent. */
  public boolean full(Lane lane) {
    return core.lanes().full(lane);
  }

  /** Whether what is being received came with a wave, which goes on only if it is told on. */
  public boolean passing() {
    return core.rumours().passing();
  }

  /** Asks one address over a stream; the answer comes to the peer under the returned token. */
  public long ask(MemberAddress to, Repair request, Effects out) {
    return rules.streams().oneWay(to, request, out);
  }

  /** Whether a member of this name is shown and present. */
  public boolean present(String name) {
    Entry entry = core.members().get(name);
    return entry != null && entry.shown() && entry.present();
  }

  /**
   * Sends a message that only our peers know to one of them, whatever its size; strangers are not
   * sent it. Whoever is only said to be one of ours is asked first, or gets it with the question.
   */
  public void tell(MemberAddress to, GossipMessage message, Effects out) {
    Entry member = core.members().at(to);
    if (member == null || !member.ours()) {
      return;
    }
    if (member.announced()) {
      sendAnyway(to, message, out);
    } else if (!rules.contacts().tell(member, message, out)) {
      rules.contacts().keep(member, message);
      Ping ping = rules.contacts().ping(member, Announcement.PLAIN);
      rules.streams().open(Streams.Purpose.GREETING, to, ping.seqNo(), ping, out);
    }
  }

  /** The name of the member at an address; {@code null} if there is none. */
  public String nameAt(MemberAddress address) {
    Entry member = core.members().at(address);
    return member == null ? null : member.name();
  }

  /**
   * Tells a member what we say of ourselves, with a ping behind it in the same packet.
   *
   * @return what {@code greeted} comes with when it is answered; 0 if there is no such member
   */
  public long tellOwnClaim(String name, Effects out) {
    Entry member = core.members().get(name);
    if (member == null) {
      return 0;
    }
    Ping ping = rules.contacts().ping(member, Announcement.PLAIN);
    Encoded claim = core.encoder().encode(rules.refutation().claim());
    List<Encoded> packet = List.of(claim, core.encoder().encode(ping));
    out.sendPacket(member.address(), packet, member.takesChecksum());
    return ping.seqNo();
  }

  /** Sends this peer's alive message to a member that may have missed its join. */
  public void introduce(MemberAddress to, Effects out) {
    out.sendPacket(to, List.of(core.encoder().encode(rules.refutation().claim())), false);
  }

  /** Whether the member there has told us that it is one of ours; if not, it is asked. */
  public boolean met(MemberAddress there, Effects out) {
    Entry member = core.members().at(there);
    if (member != null && !member.announced()) {
      rules.contacts().greet(member, out);
    }
    return member != null && member.announced();
  }

  /** Sends a message of any size to one address: as one datagram if it fits, else over a stream. */
  public void sendAnyway(MemberAddress to, GossipMessage message, Effects out) {
    Encoded encoded = core.encoder().encode(message);
    if (encoded.size() <= Packer.room(core.config())) {
      out.sendPacket(to, List.of(encoded), false);
    } else {
      rules.streams().oneWay(to, message, out);
    }
  }

  /** Whether a member has told us directly that it is one of ours. */
  public boolean announced(String name) {
    Entry entry = core.members().get(name);
    return entry != null && entry.announced();
  }

  /** Whether a member is one of ours, as it has told us or as others say. */
  public boolean ours(String name) {
    Entry entry = core.members().get(name);
    return entry != null && entry.ours();
  }

  /** The name of the other live vertx-gossip peer at an address, or {@code null}. */
  public String peerAt(MemberAddress address) {
    Entry entry = core.members().at(address);
    return entry != null && core.isPeer(entry) ? entry.name() : null;
  }

  /** Bytes of the largest message that a packet can carry. */
  public int room() {
    return Packer.room(core.config());
  }

  /** Bytes that a message takes in a packet. */
  public int size(GossipMessage message) {
    return core.encoder().encode(message).size();
  }

  /** Addresses of the other members that are present and are none of ours. */
  public List<MemberAddress> strangers() {
    return core.members().ring().stream()
        .filter(entry -> entry != core.self().entry() && entry.present() && !entry.ours())
        .map(entry -> entry.address())
        .toList();
  }

  /** Drops what waits in a lane. */
  public void clear(Lane lane) {
    core.lanes().clear(lane);
  }

  /** Sends one message to one address, as one datagram without anything else. */
  public void send(MemberAddress to, Bytes payload, Effects out) {
    out.sendPacket(to, List.of(core.encoder().encode(new UserMessage(payload))), false);
  }

  /** Sends one message to one address over a stream of its own; nothing is heard of it again. */
  public void sendOverStream(MemberAddress to, Bytes payload, Effects out) {
    rules.streams().oneWay(to, new UserMessage(payload), out);
  }

  /** Epoch milliseconds of the last input. */
  public long now() {
    return core.now();
  }

  /** Whether there should be a group, and nobody of it has answered yet. */
  public boolean seeking() {
    return rules.rejoiner().seeking();
  }

  /** Whether the first attempts to join are in progress, and have not found the cluster yet. */
  public boolean firstAttempts() {
    return rules.rejoiner().firstAttempts() && (seeking() || outnumberedBySeeds());
  }

  /** When a member last responded or connected; {@link Long#MIN_VALUE} for never. */
  public long contactAt() {
    return core.health().contactAt();
  }

  /** Starts a push/pull with up to so many alive members, and returns the streams' tokens. */
  public List<Long> pushPull(int members, Effects out) {
    return rules.pushPulls().exchangeWith(members, out);
  }

  public ProtocolConfig.Probing probing() {
    return core.config().probing();
  }

  /** The number of present members other than this one. */
  public int others() {
    return core.others();
  }

  /** Whether this peer has joined fewer members than its unanswered seeds may hide. */
  public boolean outnumberedBySeeds() {
    return rules.rejoiner().search().outnumbered();
  }

  /** Whether this peer has stopped waiting for a seed at this address, which never answered. */
  public boolean gaveUpOn(MemberAddress address) {
    return core.self().waitOver() && rules.rejoiner().outcomes().unanswered(address);
  }

  /** Whether the first joins have listed members as alive that are about to be revived here. */
  public boolean awaitsRefutations(long now) {
    return rules.pushPulls().awaitsRefutations(now);
  }

  /** Whether this peer is joining through a member that it already lists. */
  public boolean joinsMember() {
    return rules.streams().dialed().anyMatch(address -> core.members().at(address) != null);
  }

  /** Whether this peer is joining an address at which it knows no member yet. */
  public boolean awaitsSeeds() {
    return rules.streams().dialed().anyMatch(address -> core.members().at(address) == null);
  }

  /** The ID by which other peers recognize this run. */
  public long runId() {
    return core.self().run().id();
  }

  public String self() {
    return core.self().name;
  }

  /** What is held about a name; {@code null} if nothing is. */
  public MemberRecord member(long now, String name) {
    Entry entry = core.members().get(name);
    return entry == null || !entry.shown() ? null : entry.record(now);
  }

  /** All members that are shown. */
  public List<MemberRecord> members(long now) {
    return core.members().shown().map(entry -> entry.record(now)).toList();
  }

  /** The members that are alive, suspect or leaving. The cost does not grow with the departed. */
  public List<MemberRecord> presentMembers(long now) {
    return core.members().ring().stream()
        .filter(entry -> entry.shown() && entry.present())
        .map(entry -> entry.record(now))
        .toList();
  }

  /** Returns the last known run of each alive or suspect member, including this one. */
  public Map<String, Run> liveRuns() {
    Map<String, Run> runs = new HashMap<>();
    for (Entry entry : core.members().ring()) {
      liveRun(entry.name()).ifPresent(run -> runs.put(entry.name(), run));
    }
    return runs;
  }

  /** Returns the last known run of a member, if it is alive or suspect. */
  public Optional<Run> liveRun(String name) {
    MemberState state = state(name);
    if (state != MemberState.ALIVE && state != MemberState.SUSPECT) {
      return Optional.empty();
    }
    Entry entry = core.members().get(name);
    return Optional.of(entry == core.self().entry() ? core.self().run() : entry.identity().run());
  }

  /** The state of a member that is shown; {@code null} if it is not. */
  public MemberState state(String name) {
    Entry entry = core.members().get(name);
    return entry == null || !entry.shown() ? null : entry.visible();
  }

  /** Takes one member after the other. */
  @FunctionalInterface
  public interface Visitor {
    /**
     * @param state as users see it
     * @param layerTime what {@link #layerTime} says
     */
    void visit(String name, MemberState state, long layerTime);
  }

  /** Shows all members that users see. */
  public void forEachShown(Visitor visitor) {
    core.members()
        .shown()
        .forEach(entry -> visitor.visit(entry.name(), entry.visible(), entry.layerTime()));
  }

  /** Whether users see a member of this name. */
  public boolean shows(String name) {
    Entry entry = core.members().get(name);
    return entry != null && entry.shown();
  }

  /** The number that the layer above keeps with a member; 0 at first, and for the unknown. */
  public long layerTime(String name) {
    Entry entry = core.members().get(name);
    return entry == null ? 0 : entry.layerTime();
  }

  /** Keeps a number with a member, if it is known. */
  public void layerTime(String name, long time) {
    Entry entry = core.members().get(name);
    if (entry != null) {
      entry.layerTime(time);
    }
  }

  /** Whether another member is shown at this address. */
  public boolean memberAt(MemberAddress address) {
    return core.members().shown().anyMatch(entry -> entry.address().samePlace(address));
  }

  /** Pings the node that uses our name; {@code rivalAnswered} comes if it is there. */
  public void pingRival(MemberAddress rival, Effects out) {
    rules.addressCheck().pingRival(rival, out);
  }

  /**
   * Suspects a member that does not answer the layer above, unless we have stood still meanwhile.
   *
   * @param attempt how it was tried
   */
  public void suspect(long now, String name, Attempt attempt, Effects out) {
    Entry entry = core.members().get(name);
    boolean stoodStill = core.health().stalledSince(now, attempt.at());
    if (entry != null && entry != core.self().entry() && entry.present() && !stoodStill) {
      rules.suspectRule().accuse(now, entry, List.of(attempt), out);
    }
  }

  /** Whether somebody is there to be told that we leave. */
  public boolean accompanied() {
    return rules.leaver().accompanied();
  }

  /** Number of members that are alive or suspect, this one included. */
  public int present() {
    return core.members().present();
  }

  /** Up to {@code count} different other members that are alive and fit. */
  public List<MemberRecord> pick(long now, int count, Predicate<MemberRecord> fits) {
    return core
        .members()
        .pick(
            count,
            entry ->
                entry.is(MemberState.ALIVE)
                    && entry != core.self().entry()
                    && fits.test(entry.record(now)))
        .stream()
        .map(entry -> entry.record(now))
        .toList();
  }

  /** The address of another vertx-gossip peer that is alive; empty only if none is known. */
  public Optional<MemberAddress> anyAnnounced() {
    return core
        .members()
        .pickAtLeastOne(
            1,
            entry ->
                entry.is(MemberState.ALIVE) && entry != core.self().entry() && entry.announced())
        .stream()
        .map(Entry::address)
        .findFirst();
  }

  /** How long a suspicion lasts that nobody confirms. */
  public long suspicionMaxMillis() {
    return core.health().longestSuspicionMillis();
  }

  public MemberAddress selfAddress() {
    return core.self().address();
  }

  /** Notes what this layer holds about a member, as a number for the digest; 0 for nothing. */
  public void mark(String name, long mark) {
    Entry entry = core.members().get(name);
    if (entry != null) {
      core.members().digest().noteLayer(entry, mark);
    }
  }

  /** Notes that a member has said, or unsaid, that it will leave. */
  public void leaving(String name, boolean leaving) {
    Entry entry = core.members().get(name);
    if (entry != null) {
      core.members().leaving(entry, leaving);
    }
  }

  /** Failed members that are trying to return with another signing key. */
  public List<RejectedKey> rejectedKeys(long now) {
    return core.signatures().rejected(now, core.members());
  }

  /** Whether we sign what we say. */
  public boolean signs() {
    return core.signatures().on();
  }

  /** With what we say in words of the layer above; {@link Signature#NONE} if we do not sign. */
  public Signature sign(List<Bytes> words) {
    return core.signatures().word(core.self().name, words);
  }

  /** Whether a member has said this: no if it is known by a key and this is not signed with it. */
  public boolean said(String name, Signature by, List<Bytes> words) {
    return core.signatures().said(core.members(), name, by, words);
  }

  /** Whether words in this name count only with the signature of the member that has it. */
  public boolean needsSignature(String name) {
    return core.signatures().needs(core.members(), name);
  }

  /** Whether the member that is known by a key has signed these words with it. */
  public boolean signed(String name, List<Bytes> words, Bytes value) {
    return core.signatures().signed(core, name, words, value);
  }

  /** With what we say that we leave, or that another has left for good. */
  public Signature parting(String name) {
    Entry entry = core.members().get(name);
    return entry == null ? Signature.NONE : core.signatures().parting(core, entry);
  }

  /**
   * Whether a member leaves, or has left, because of this word. If it is gone, its name is free
   * from now on.
   */
  public boolean parts(String name, Signature by) {
    Entry entry = core.members().get(name);
    if (entry == null || entry == core.self().entry()) {
      return true;
    }
    boolean parts = core.signatures().parts(core.members(), entry, by);
    if (parts && !by.missing() && (!entry.present() || by.sense() == Signature.Sense.LEFT)) {
      entry.identity(entry.identity().signed(by));
    }
    return parts;
  }

  /** Takes a dead member for one that left: nobody knocks at it any more. */
  public MemberRecord left(long now, String name) {
    Entry entry = core.members().get(name);
    core.members().become(entry, MemberState.LEFT, now);
    return entry.record(now);
  }

  /** Takes a member that is gone out of sight; it stays remembered as gone. */
  public void prune(long now, String name, Effects out) {
    Entry entry = core.members().get(name);
    if (entry == null || !entry.shown() || entry.present()) {
      return;
    }
    if (entry.known()) {
      core.members().dropIf(known -> known == entry);
    }
    core.members().show(entry, false);
    out.changed(new MemberChange(MemberEventType.REAP, entry.record(now), "pruned"));
  }
}
