package io.gossip.core.protocol.membership;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks a claim on a member's name at another address by pinging the known one. Only a response
 * makes it a conflict: the cluster still lists a member that has just crashed when its successor
 * starts.
 *
 * <p>If nobody responds, and the claim is a vertx-gossip peer's with a newer incarnation, the
 * member has moved (wire §5). A host can also keep its old address, so a member that responds there
 * is asked which one it advertises.
 */
public final class AddressCheck {
  /** More at a time than any honest change of addresses needs at one peer. */
  private static final int MAX_CHECKS = 1024;

  private final SwimContext core;
  private final Streams streams;

  /** The claims whose old address is being asked, by stream token. */
  private final Map<Long, Check> asked = new HashMap<>();

  /** The earlier claims whose own address is being asked, by stream token. */
  private final Map<Long, Check> earlier = new HashMap<>();

  private final Map<Long, Check> running = new HashMap<>();
  private final Map<Long, Rival> rivals = new HashMap<>();

  private record Rival(MemberAddress address, boolean reported) {}

  /**
   * What is claimed.
   *
   * @param mayMove whether the claim can replace the known address
   * @param again whether the old address is asked for the second time
   */
  private record Check(Alive claim, boolean mayMove, boolean again) {
    Alive move() {
      return mayMove ? claim : null;
    }
  }

  public AddressCheck(SwimContext core, Streams streams) {
    this.core = core;
    this.streams = streams;
  }

  void start(Alive claim, Entry entry, Effects out) {
    boolean mayMove = claim.announcement().announced() && claim.incarnation() > entry.incarnation();
    boolean known =
        Stream.of(running, asked, earlier)
            .flatMap(checks -> checks.values().stream())
            .anyMatch(
                other ->
                    other.claim().node().equals(claim.node())
                        && other.claim().address().equals(claim.address())
                        && (other.mayMove() || !mayMove));
    if (known || running.size() + asked.size() + earlier.size() >= MAX_CHECKS) {
      return;
    }
    long seqNo = core.nextSeqNo();
    running.put(seqNo, new Check(claim, mayMove, false));
    ping(seqNo, entry.name(), entry.address(), out);
  }

  /** Reports a claim on this peer's own name as a conflict, if the claimed address responds. */
  public void checkRival(MemberAddress address, Effects out) {
    ping(new Rival(address, false), out);
  }

  /** Asks whether the other side of a reported conflict is still running. */
  public void pingRival(MemberAddress address, Effects out) {
    ping(new Rival(address, true), out);
  }

  private void ping(Rival rival, Effects out) {
    if (!rivals.containsValue(rival) && rivals.size() < MAX_CHECKS) {
      long seqNo = core.nextSeqNo();
      rivals.put(seqNo, rival);
      ping(seqNo, core.self().name, rival.address(), out);
    }
  }

  private void ping(long seqNo, String name, MemberAddress to, Effects out) {
    Source source = OwnWord.source(core, core.members().at(to));
    Ping ping = new Ping(seqNo, name, source, Announcement.PLAIN);
    out.sendPacket(to, List.of(core.encoder().encode(ping)), false);
    out.wakeAfter(core.config().probing().timeoutMillis(), new Wakeup.AddressSilent(seqNo));
  }

  /** Handles an ack, and returns whether it belongs to one of these pings. */
  public boolean acked(long seqNo, Effects out) {
    Rival rival = rivals.remove(seqNo);
    if (rival != null) {
      if (rival.reported()) {
        out.rivalAnswered(rival.address());
      } else {
        out.conflicted(core.self().name, core.self().address(), rival.address());
      }
      return true;
    }
    Check check = running.remove(seqNo);
    if (check == null) {
      return false;
    }
    Entry entry = core.members().get(check.claim().node());
    if (entry != null && entry.ours()) {
      PushPull question = PushPull.about(entry.name());
      asked.put(streams.open(Streams.Purpose.OLD_ADDRESS, entry.address(), question, out), check);
    } else {
      conflict(check.claim(), out);
    }
    return true;
  }

  /** Returns the claim if the member at the old address confirms it, otherwise {@code null}. */
  public Alive answered(long token, GossipMessage response, Effects out) {
    List<NodeState> nodes = response instanceof PushPull exchange ? exchange.nodes() : List.of();
    Check old = earlier.remove(token);
    if (old != null) {
      if (nodes.stream().anyMatch(node -> repeats(node, old.claim()))) {
        conflict(old.claim(), out);
      }
      return null;
    }
    Check check = asked.remove(token);
    if (nodes.stream().anyMatch(node -> confirms(node, check.claim()))) {
      return check.move();
    }
    // A member responds for a moment after its leave, of which its successor may have heard first.
    if (nodes.stream().noneMatch(node -> node.state() == NodeState.LEFT)) {
      ownerRuns(check, out);
    }
    return null;
  }

  /**
   * A member that has not accepted a move yet still lists the previous address, and a newcomer
   * hears of both. An earlier claim is therefore a conflict only if its own address repeats it.
   */
  private void ownerRuns(Check check, Effects out) {
    Alive claim = check.claim();
    Entry entry = core.members().get(claim.node());
    if (entry != null && claim.incarnation() < entry.incarnation()) {
      PushPull question = PushPull.about(claim.node());
      earlier.put(streams.open(Streams.Purpose.OLD_ADDRESS, claim.address(), question, out), check);
    } else {
      conflict(claim, out);
    }
  }

  private static boolean repeats(NodeState node, Alive claim) {
    return node.name().equals(claim.node()) && node.address().samePlace(claim.address());
  }

  private static boolean confirms(NodeState node, Alive claim) {
    return node.announcement().field(Announcement.Speaker.class) != null && repeats(node, claim);
  }

  /** The old address has acked the ping, but has not responded to the question. */
  public void failed(long token, Effects out) {
    if (earlier.remove(token) == null) {
      ownerRuns(asked.remove(token), out);
    }
  }

  private void conflict(Alive claim, Effects out) {
    Entry entry = core.members().get(claim.node());
    if (entry != null && entry.present() && !entry.address().samePlace(claim.address())) {
      out.conflicted(entry.name(), entry.address(), claim.address());
    }
  }

  /**
   * The claim whose old address has stayed silent; {@code null} if it answered, or is asked once
   * more: a packet may be lost, and an answer lies unread while we stand still. Whoever has been
   * accepted at the new address meanwhile is not asked there, or it would be its own rival.
   */
  public Alive silent(long seqNo, Effects out) {
    rivals.remove(seqNo);
    Check check = running.remove(seqNo);
    if (check == null || check.again()) {
      return check == null ? null : check.move();
    }
    Entry entry = core.members().get(check.claim().node());
    if (entry != null && !entry.address().samePlace(check.claim().address())) {
      running.put(seqNo, new Check(check.claim(), check.mayMove(), true));
      ping(seqNo, entry.name(), entry.address(), out);
    }
    return null;
  }
}
