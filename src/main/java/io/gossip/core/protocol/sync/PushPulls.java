package io.gossip.core.protocol.sync;

import static io.gossip.member.MemberState.ALIVE;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Speaker;
import io.gossip.core.message.Dead;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Formulas;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.MemberSignatures;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.membership.AddressCheck;
import io.gossip.core.protocol.membership.AliveRule;
import io.gossip.core.protocol.membership.Compatibility;
import io.gossip.core.protocol.membership.Compatibility.Mismatch;
import io.gossip.core.protocol.membership.DeadRule;
import io.gossip.core.protocol.membership.SuspectRule;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;

/** Exchanges full state: on a join, and now and then so that nobody misses anything for long. */
public final class PushPulls {
  private final SwimContext core;
  private final Streams streams;
  private final AliveRule aliveRule;
  private final AddressCheck addressCheck;
  private final SuspectRule suspectRule;
  private final DeadRule deadRule;
  private final Contacts contacts;
  private final JoinVerifier joinVerifier;
  private final NameWait nameWait;
  private final DisputedMembers disputed = new DisputedMembers(this::gone);

  public PushPulls(
      SwimContext core,
      Streams streams,
      AliveRule aliveRule,
      AddressCheck addressCheck,
      SuspectRule suspectRule,
      DeadRule deadRule,
      Contacts contacts) {
    this.core = core;
    this.contacts = contacts;
    this.streams = streams;
    this.aliveRule = aliveRule;
    this.addressCheck = addressCheck;
    this.suspectRule = suspectRule;
    this.deadRule = deadRule;
    this.joinVerifier = new JoinVerifier(core);
    this.nameWait = new NameWait(core);
  }

  public NameWait nameWait() {
    return nameWait;
  }

  /** Whether others list us. */
  public JoinVerifier joinVerifier() {
    return joinVerifier;
  }

  /** See {@link DisputedMembers}. */
  public boolean awaitsRefutations(long now) {
    return disputed.awaited(now);
  }

  private boolean gone(String name) {
    Entry entry = core.members().get(name);
    return entry != null && !entry.present();
  }

  public void start(Effects out) {
    long interval = core.config().repair().pushPullMillis();
    if (interval > 0) {
      long stretched = Formulas.pushPullMillis(interval, core.members().known());
      out.wakeAfter(core.random().nextLong(stretched), new Wakeup.PushPullDue());
    }
  }

  public void due(Effects out) {
    long interval = core.config().repair().pushPullMillis();
    out.wakeAfter(
        Formulas.pushPullMillis(interval, core.members().known()), new Wakeup.PushPullDue());
    if (core.self().leaving()) {
      return;
    }
    for (Entry other : core.members().pickAlive(1, core.self().entry())) {
      boolean comparable = other.announced() && core.config().detection().digests();
      if (comparable && !core.layer().needsPushPulls() && spared()) {
        continue;
      }
      streams.open(Streams.Purpose.PUSH_PULL, other.address(), request(false), out);
    }
  }

  /** Starts an exchange with up to so many alive members, and returns the streams' tokens. */
  public List<Long> exchangeWith(int members, Effects out) {
    PushPull request = request(false);
    List<Long> tokens = new ArrayList<>();
    Entry self = core.self().entry();
    for (Entry other :
        core.members().pickAtLeastOne(members, each -> each.is(ALIVE) && each != self)) {
      tokens.add(streams.open(Streams.Purpose.PUSH_PULL, other.address(), request, out));
    }
    return tokens;
  }

  /** Tells the layer above that an exchange has ended. */
  public void ended(long token, boolean merged) {
    core.layer().pushPullEnded(token, merged);
  }

  /**
   * Whose view can be compared by digests is asked for all of it so rarely that the whole group
   * does so about once in the full interval: what a peer sends must not grow with the group.
   */
  private boolean spared() {
    int n = core.members().known();
    long interval = Formulas.pushPullMillis(core.config().repair().pushPullMillis(), n);
    double mine = (double) core.config().detection().fullExchangeMillis() * n;
    return core.random().nextDouble() * mine >= interval;
  }

  /** What we ask with. */
  public PushPull request(boolean join) {
    return new PushPull(join, states(List.of()), core.layer().localState());
  }

  /** What we answer with, before we merge what was asked with. */
  public PushPull reply(PushPull request) {
    if (!request.about().isEmpty()) {
      Entry entry = core.members().get(request.about());
      // A failure that was reaped here must not be listed again by a peer that restarts.
      boolean unknown = entry == null || (!entry.shown() && entry.is(MemberState.DEAD));
      List<NodeState> held = unknown ? List.of() : List.of(state(entry));
      return new PushPull(false, held, Bytes.EMPTY);
    }
    List<NodeState> states =
        rival(request) == null ? states(request.nodes()) : List.of(); // says nothing of us
    return new PushPull(request.join(), states, core.layer().localState());
  }

  /**
   * Who lives under our name in the group of somebody who joins us, although we have never been in
   * one; {@code null} if nobody does. Our own entry of an earlier run is no rival.
   */
  private NodeState rival(PushPull exchange) {
    NodeState named = joinVerifier.named(exchange);
    boolean rival =
        named != null
            && (core.layer().guardsName() || core.self().yieldsName())
            && !core.self().merged()
            && JoinVerifier.present(named)
            && !named.address().samePlace(core.self().address())
            && core.self().entry().incarnation() <= named.incarnation();
    return rival ? named : null;
  }

  private String nameUsedBy(NodeState rival) {
    return "the name " + core.self().name + " is already used by the member at " + rival.address();
  }

  /**
   * Applies what another told us about everybody.
   *
   * @return why nothing was applied; empty if it was
   */
  public String merge(long now, PushPull exchange, MemberAddress from, Effects out) {
    if (exchange.nodes().isEmpty() && exchange.userState().isEmpty() && !exchange.join()) {
      return ""; // an observer, who is in no group and brings none
    }
    NodeState rival = rival(exchange);
    if (rival != null) {
      out.refused(Refusal.CONFLICT, from);
      addressCheck.checkRival(rival.address(), out);
      return nameUsedBy(rival);
    }
    if (!exchange.join()) {
      joinVerifier.told(now, exchange, from, out);
    }
    return merge(now, exchange, from, core.self().name, out);
  }

  /**
   * The same.
   *
   * @param accuser who is said to suspect those that the other holds suspect or dead
   */
  String merge(long now, PushPull exchange, MemberAddress from, String accuser, Effects out) {
    Mismatch mismatch = Compatibility.check(core.self(), exchange.nodes(), core.members());
    if (mismatch != null) {
      mismatch.report(from, out);
      return mismatch.problem();
    }
    for (NodeState node : exchange.nodes()) {
      apply(now, node, from, accuser, out);
      meet(node, from);
      if (node.state() == NodeState.ALIVE && !node.name().equals(core.self().name)) {
        disputed.listedAlive(now, node.name());
      }
    }
    core.self().merged(true);
    core.self().arrived(core.self().arrived() || core.others() > 0);
    if (!exchange.userState().isEmpty()) {
      out.layerState(exchange.userState());
    }
    return "";
  }

  /**
   * Applies the answer to what we asked with. Newcomers repeat nothing of it: one of ours has told
   * it to the whole group long ago, and tells the group of us.
   *
   * @param join whether we have asked to be taken in: the answer shows the group without us
   */
  public String mergeAnswer(
      long now, PushPull exchange, MemberAddress from, boolean join, Effects out) {

    NodeState rival = core.self().yieldsName() ? rival(exchange) : null;
    if (rival != null) {
      // Copies that start together all find the name free. The next attempt finds it taken.
      return nameUsedBy(rival);
    }
    boolean newcomer =
        core.config().spreading().tree() && !core.self().arrived() && fromOneOfOurs(exchange, from);
    core.rumours().silent(newcomer || core.self().refused());
    try {
      String problem = merge(now, exchange, from, core.self().name, out);
      if (join && problem.isEmpty()) {
        joinVerifier.joined(now, exchange, from, !fromOneOfOurs(exchange, from), out);
      } else if (!join && !exchange.nodes().isEmpty()) {
        joinVerifier.told(now, exchange, from, out);
      }
      return problem;
    } finally {
      core.rumours().silent(false);
    }
  }

  /** Whether we were in no group, or in another than whoever answers a join with this. */
  public boolean outside(PushPull exchange) {
    return !core.self().merged() || !joinVerifier.lists(exchange);
  }

  private static boolean fromOneOfOurs(PushPull exchange, MemberAddress from) {
    return exchange.nodes().stream()
        .anyMatch(
            node ->
                node.announcement().field(Speaker.class) != null
                    || node.address().samePlace(from) && node.announcement().announced());
  }

  /** What the other says of itself is a direct contact, what it says of others is not. */
  private void meet(NodeState node, MemberAddress from) {
    boolean itself =
        node.address().samePlace(from) || node.announcement().field(Speaker.class) != null;
    Entry entry = itself ? core.members().get(node.name()) : null;
    if (entry != null
        && node.announcement().announced()
        && entry.present()
        && entry.address().samePlace(node.address())) {
      contacts.heard(entry, true);
    }
  }

  /** Applies what a member answers when it is asked for its own word. */
  public void saidItself(long now, NodeState node, MemberAddress there, Effects out) {
    aliveRule.apply(now, claim(node), there, out);
  }

  private void apply(long now, NodeState node, MemberAddress from, String accuser, Effects out) {
    switch (node.state()) {
      case NodeState.ALIVE -> aliveRule.apply(now, claim(node), from, out);
      case NodeState.LEFT ->
          deadRule.apply(
              now,
              new Dead(node.incarnation(), node.name(), node.name(), node.announcement()),
              from,
              out);
      case NodeState.DEAD -> dead(now, node, from, accuser, out);
      case NodeState.SUSPECT ->
          suspectRule.apply(now, new Suspect(node.incarnation(), node.name(), accuser), from, out);
      default -> out.refused(Refusal.MALFORMED, from);
    }
  }

  /** A death heard of this way is only a suspicion of ours: the member may still refute it. */
  private void dead(long now, NodeState node, MemberAddress from, String accuser, Effects out) {
    Entry teller = core.members().at(from);
    if (core.self().is(node.name())) {
      deadRule.apply(now, new Dead(node.incarnation(), node.name(), accuser), from, out);
    } else if (core.self().refused() && teller != null && !teller.name().equals(node.name())) {
      // A refused peer raises no suspicions, so it adopts the cluster's declaration instead.
      deadRule.apply(now, new Dead(node.incarnation(), node.name(), teller.name()), from, out);
    } else {
      suspectRule.apply(now, new Suspect(node.incarnation(), node.name(), accuser), from, out);
    }
  }

  private Alive claim(NodeState node) {
    MemberAddress address = core.self().withPort(node.address());
    return new Alive(
        node.incarnation(),
        node.name(),
        address,
        node.meta(),
        node.versions(),
        node.announcement().without(Speaker.class));
  }

  /** All of the probe order, and of the gone those that the other asks with. */
  private List<NodeState> states(List<NodeState> asked) {
    List<NodeState> states = new ArrayList<>(core.members().known());
    for (Entry entry : core.members().ring()) {
      if (entry.incarnation() > 0) {
        states.add(state(entry));
      }
    }
    for (NodeState node : asked) {
      Entry entry = core.members().get(node.name());
      if (entry != null && !entry.known()) {
        states.add(state(entry));
      }
    }
    return states;
  }

  /** What a row says, as others are told. */
  NodeState state(Entry entry) {
    return new NodeState(
        entry.name(),
        entry.address(),
        entry.meta(),
        entry.incarnation(),
        number(entry.state()),
        entry.versions(),
        announcement(entry));
  }

  private Announcement announcement(Entry entry) {
    if (entry == core.self().entry()) {
      return MemberSignatures.announcement(core, entry).with(new Speaker());
    }
    return entry.ours() ? MemberSignatures.announcement(core, entry) : Announcement.NONE;
  }

  private static int number(MemberState state) {
    return switch (state) {
      case ALIVE, LEAVING -> NodeState.ALIVE;
      case SUSPECT -> NodeState.SUSPECT;
      case DEAD -> NodeState.DEAD;
      case LEFT -> NodeState.LEFT;
    };
  }
}
