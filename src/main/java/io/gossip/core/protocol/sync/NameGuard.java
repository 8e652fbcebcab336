package io.gossip.core.protocol.sync;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this peer from announcing itself to a cluster in which a live member has its name. A Serf
 * agent that learns of a second owner of its name calls a vote, and shuts down if too few members
 * respond. This peer therefore first sends an anonymous query, and joins only afterwards.
 *
 * <p>An entry with this name prevents the join if its address responds. A peer that has moved or
 * restarted elsewhere finds its own old entry. If that address is silent and this peer has a later
 * incarnation, it joins. Otherwise it waits until the cluster declares the entry failed. A starting
 * peer gives up a configured name only after its {@link NameWait}.
 */
public final class NameGuard {
  /** Receives the outcome of an attempt to join. */
  interface Attempts {
    /** This peer is already a member of that cluster, through another address. */
    void alreadyIn(MemberAddress to);

    /** The member that has this peer's name may have failed, so an early retry is worthwhile. */
    void waiting(MemberAddress to, String problem, Effects out);

    /** Whether this peer has just started, and has not joined through this seed yet. */
    boolean untried(MemberAddress to);

    /** The response is not a member list. */
    void rejected(MemberAddress to, String problem);
  }

  private final SwimContext context;
  private final Streams streams;
  private final PushPulls pushPulls;
  private final JoinVerifier joinVerifier;
  private final PreviousCluster previous;
  private final NameWait wait;
  private final Map<Long, Attempt> looks = new HashMap<>();
  private final Map<Long, Rival> rivals = new HashMap<>();

  /**
   * An attempt to join.
   *
   * @param join the token of a join that a user waits for; 0 for an automatic one
   * @param alias whether no member is known at this address
   * @param kind what {@link PreviousCluster} has to allow
   */
  private record Attempt(MemberAddress to, long join, boolean alias, Kind kind) {}

  private enum Kind {
    ORDINARY,
    /** The address may be in another cluster than the stored members. */
    NEW_SEED,
    LOST_MEMBER
  }

  private record Rival(Attempt attempt, NodeState held) {}

  public NameGuard(
      SwimContext context, Streams streams, PushPulls pushPulls, PreviousCluster previous) {
    this.context = context;
    this.streams = streams;
    this.pushPulls = pushPulls;
    this.previous = previous;
    this.wait = pushPulls.nameWait();
    this.joinVerifier = pushPulls.joinVerifier();
  }

  /** Joins the cluster at an address, unless the name is in use there. */
  void join(MemberAddress to, long join, boolean alias, Effects out) {
    boolean newSeed = previous.undecided() && context.members().at(to) == null;
    begin(new Attempt(to, join, alias, newSeed ? Kind.NEW_SEED : Kind.ORDINARY), out);
  }

  /** The same for a failed or stored member. */
  void rejoin(MemberAddress to, Effects out) {
    begin(new Attempt(to, 0, false, Kind.LOST_MEMBER), out);
  }

  /** Called once per probe interval, because the next round of joins may be half a minute away. */
  public void due(Effects out) {
    wait.due().ifPresent(source -> ask(source, out));
  }

  /**
   * Returns the response of a starting peer that must not merge a request, or {@code null} if the
   * usual rules apply.
   */
  public @Nullable GossipMessage refusal(PushPull request, Effects out) {
    NodeState held = joinVerifier.named(request);
    boolean elsewhere = held != null && !held.address().samePlace(context.self().address());
    if (held != null && elsewhere && JoinVerifier.present(held)) {
      // An error would count against the health of the sender, which may be the owner.
      return wait.active() || (!isLaterRun(held) && askAnotherMember(request, out))
          ? new PushPull(request.join(), List.of(), Bytes.EMPTY)
          : null;
    }
    if (!wait.active() || elsewhere) {
      return null;
    }
    if (!request.nodes().isEmpty()) {
      // An empty list would tell a newcomer that it has found its cluster.
      return new ErrorReply("its name is in use, so it has not joined the cluster yet");
    }
    // An owner that is alone would take this peer's entry for a reason to give up the name.
    return context.self().is(request.about()) ? new PushPull(false, List.of(), Bytes.EMPTY) : null;
  }

  /** A successor that is the only seed learns of its cluster when a member joins it. */
  private boolean askAnotherMember(PushPull request, Effects out) {
    if (!wait.possible() || !context.self().youngerThan(context.now(), NameWait.LIMIT_MILLIS)) {
      return false;
    }
    List<MemberAddress> others =
        request.nodes().stream()
            .filter(node -> node.state() == NodeState.ALIVE && !context.self().is(node.name()))
            .map(node -> context.self().withPort(node.address()))
            .filter(context.self()::canDial)
            .toList();
    if (others.isEmpty()) {
      return false;
    }
    ask(others.get(context.random().nextInt(others.size())), out);
    return true;
  }

  private void ask(MemberAddress address, Effects out) {
    if (!streams.opening(address)) {
      join(address, 0, true, out);
    }
  }

  private void begin(Attempt attempt, Effects out) {
    boolean wholeList = attempt.kind() == Kind.NEW_SEED;
    if (wholeList
        || context.layer().guardsName()
        || context.self().yieldsName()
        || wait.active()
        || (wait.possible() && attempt.join() == 0)
        || (attempt.alias() && attempt.join() == 0 && inGroup())) {
      PushPull question = PushPull.about(wholeList ? "" : context.self().name);
      looks.put(streams.open(Streams.Purpose.NAME_LOOK, attempt.to(), question, out), attempt);
    } else {
      enter(attempt, out);
    }
  }

  private boolean inGroup() {
    return context.self().merged() && context.others() > 0;
  }

  private void enter(Attempt attempt, Effects out) {
    if (attempt.kind() == Kind.LOST_MEMBER && previous.ignores(attempt.to())) {
      return; // This peer has moved to another cluster since the query.
    }
    PushPull request = pushPulls.request(true);
    if (attempt.join() == 0) {
      streams.open(Streams.Purpose.REJOIN, attempt.to(), request, out);
    } else {
      streams.openAs(attempt.join(), Streams.Purpose.JOIN, attempt.to(), request, out);
    }
  }

  /** Handles the response to the anonymous query, or to the ping of the name's other owner. */
  void answered(long token, GossipMessage answer, Attempts attempts, Effects out) {
    Rival rival = rivals.remove(token);
    if (rival != null) {
      taken(rival, attempts, out);
      return;
    }
    Attempt attempt = looks.remove(token);
    if (attempt == null) {
      return;
    }
    if (context.self().leaving()) {
      end(attempt, "this peer is leaving the cluster", out);
    } else if (answer instanceof PushPull exchange) {
      boolean allowed = attempt.kind() != Kind.NEW_SEED || previous.mayJoin(attempt.to(), exchange);
      if (!allowed && attempt.join() == 0) {
        return; // Only a user may merge two clusters.
      }
      NodeState held = joinVerifier.named(exchange);
      if (held == null) {
        if (attempt.join() != 0 || !wait.distrusts(attempt.to())) {
          enter(attempt, out);
        }
      } else if (held.state() == NodeState.LEFT) {
        // The predecessor responds for a moment longer, and another seed may still list it.
        context.moves().record(held.name(), held.address(), held.incarnation());
        enter(attempt, out);
      } else if (!JoinVerifier.present(held)
          || context.moves().outdated(held.name(), held.address(), held.incarnation())) {
        enter(attempt, out);
      } else if (!held.address().samePlace(context.self().address())) {
        ping(new Rival(attempt, held), out);
      } else if (context.members().at(attempt.to()) == null && attempts.untried(attempt.to())) {
        // The entry may be that of the previous run, and this peer may have joined only another
        // member that has restarted too.
        enter(attempt, out);
      } else if (attempt.alias() && attempt.join() == 0 && inGroup()) {
        attempts.alreadyIn(attempt.to());
      } else {
        enter(attempt, out);
      }
    } else if (attempt.kind() == Kind.NEW_SEED && attempt.join() == 0) {
      attempts.rejected(attempt.to(), Streams.problem(answer));
    } else {
      // The response has no member list. A real join will at least report why it is refused.
      enter(attempt, out);
    }
  }

  /** Handles a query or ping that got no response. */
  void failed(long token, String why, Attempts attempts, Effects out) {
    Rival rival = rivals.remove(token);
    if (rival != null) {
      silent(rival, attempts, out);
    }
    Attempt attempt = looks.remove(token);
    if (attempt != null) {
      end(attempt, why, out);
    }
  }

  /** Handles the timeout of the ping to the name's owner. Returns false for any other timer. */
  boolean late(long number, Attempts attempts, Effects out) {
    Rival rival = rivals.remove(-number);
    if (rival != null) {
      streams.close(-number);
      silent(rival, attempts, out);
    }
    return number < 0;
  }

  private void ping(Rival rival, Effects out) {
    Ping ping = new Ping(context.nextSeqNo(), context.self().name, Source.NONE, Announcement.PLAIN);
    long token = streams.open(Streams.Purpose.NAME_PING, rival.held().address(), ping, out);
    rivals.put(token, rival);
    out.wakeAfter(context.config().probing().timeoutMillis(), new Wakeup.RejoinDue(-token));
  }

  private void taken(Rival rival, Attempts attempts, Effects out) {
    MemberAddress owner = rival.held().address();
    Attempt attempt = rival.attempt();
    if (context.self().yieldsName() && !inGroup()) {
      out.nameTaken(owner);
    } else if (attempt.join() != 0) {
      end(attempt, usedBy(owner), out);
    } else if (inGroup()) {
      // A seed that lists itself may be a successor that has just started. If it has a cluster,
      // the joins of the other members reveal the conflict.
      if (!attempt.to().samePlace(owner)) {
        out.conflicted(context.self().name, context.self().address(), owner);
      }
      attempts.alreadyIn(attempt.to());
    } else if (wait.inUse(attempt.to(), owner, true)) {
      attempts.waiting(attempt.to(), usedBy(owner), out);
    } else if (!context.layer().guardsName() && !context.self().merged()) {
      enter(attempt, out); // In the memberlist dialect, both keep running.
    } else if (outvoted(attempt, owner)) {
      out.nameTaken(owner);
    } else {
      out.rivalAnswered(owner);
    }
  }

  private boolean isLaterRun(NodeState held) {
    return context.self().entry().incarnation() > held.incarnation();
  }

  private String usedBy(MemberAddress owner) {
    return "the name " + context.self().name + " is already used by the live member at " + owner;
  }

  /**
   * Whether this peer is alone, and a member other than the rival has listed the rival under its
   * name. A vote could not settle that conflict, because this peer has no members to ask.
   */
  private boolean outvoted(Attempt attempt, MemberAddress owner) {
    return context.layer().guardsName()
        && context.others() == 0
        && !attempt.alias()
        && !attempt.to().samePlace(owner);
  }

  private void silent(Rival rival, Attempts attempts, Effects out) {
    NodeState held = rival.held();
    Attempt attempt = rival.attempt();
    // A duplicate pings its owner many times, and one late response must not admit it.
    if (isLaterRun(held) && !wait.ownerResponded()) {
      enter(attempt, out);
      return;
    }
    if (attempt.join() == 0) {
      wait.inUse(attempt.to(), held.address(), false);
    }
    String problem =
        "the name "
            + context.self().name
            + " is already used by the member at "
            + held.address()
            + ", which does not respond but has not been declared failed yet. Retry later";
    end(attempt, problem, out);
    attempts.waiting(attempt.to(), problem, out);
  }

  private static void end(Attempt attempt, String problem, Effects out) {
    if (attempt.join() != 0) {
      out.joinEnded(attempt.join(), attempt.to(), problem);
    }
  }
}
