package io.gossip.protocol.membership;

import io.gossip.member.MemberAddress;
import io.gossip.message.Alive;
import io.gossip.message.Announcement;
import io.gossip.message.GossipMessage;
import io.gossip.message.NodeState;
import io.gossip.message.Ping;
import io.gossip.message.PushPull;
import io.gossip.message.Source;
import io.gossip.protocol.Effects;
import io.gossip.protocol.Wakeup;
import io.gossip.protocol.context.OwnWord;
import io.gossip.protocol.context.Streams;
import io.gossip.protocol.context.SwimContext;
import io.gossip.protocol.table.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * When one of ours claims the name of a present member at a new address, with a newer incarnation:
 * the old address is pinged, and if nobody answers there, the member has moved (wire §5). A host
 * can also keep its old address, so a member that responds there is asked which one it advertises.
 */
public final class AddressCheck {
  /** More at a time than any honest change of addresses needs at one peer. */
  private static final int MAX_CHECKS = 1024;

  private final SwimContext core;
  private final Streams streams;

  /** The claims whose old address is being asked, by stream token. */
  private final Map<Long, Alive> asked = new HashMap<>();

  private final Map<Long, Check> running = new HashMap<>();
  private final Map<Long, MemberAddress> rivals = new HashMap<>();

  /**
   * What is claimed.
   *
   * @param again whether the old address is asked for the second time
   */
  private record Check(Alive claim, boolean again) {}

  public AddressCheck(SwimContext core, Streams streams) {
    this.core = core;
    this.streams = streams;
  }

  void start(long now, Alive claim, Entry entry, Effects out) {
    boolean known =
        Stream.concat(running.values().stream().map(Check::claim), asked.values().stream())
            .anyMatch(
                other ->
                    other.node().equals(claim.node()) && other.address().equals(claim.address()));
    if (known || running.size() + asked.size() >= MAX_CHECKS) {
      return;
    }
    long seqNo = core.nextSeqNo();
    running.put(seqNo, new Check(claim, false));
    ping(seqNo, entry.name(), entry.address(), out);
  }

  /** Asks whether somebody answers to our own name elsewhere. */
  public void pingRival(MemberAddress rival, Effects out) {
    if (!rivals.containsValue(rival) && rivals.size() < MAX_CHECKS) {
      long seqNo = core.nextSeqNo();
      rivals.put(seqNo, rival);
      ping(seqNo, core.self().name, rival, out);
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
    MemberAddress rival = rivals.remove(seqNo);
    if (rival != null) {
      out.rivalAnswered(rival);
      return true;
    }
    Check check = running.remove(seqNo);
    if (check == null) {
      return false;
    }
    Entry entry = core.members().get(check.claim().node());
    if (entry != null && entry.ours()) {
      PushPull question = PushPull.about(entry.name());
      asked.put(
          streams.open(Streams.Purpose.OLD_ADDRESS, entry.address(), question, out), check.claim());
    } else {
      conflict(check.claim(), out);
    }
    return true;
  }

  /** Returns the claim if the member at the old address confirms it, otherwise {@code null}. */
  public Alive answered(long token, GossipMessage response, Effects out) {
    Alive claim = asked.remove(token);
    if (response instanceof PushPull exchange
        && exchange.nodes().stream().anyMatch(node -> confirms(node, claim))) {
      return claim;
    }
    conflict(claim, out);
    return null;
  }

  private static boolean confirms(NodeState node, Alive claim) {
    return node.announcement().field(Announcement.Speaker.class) != null
        && node.name().equals(claim.node())
        && node.address().samePlace(claim.address());
  }

  /** The old address has acked the ping, but has not responded to the question. */
  public void failed(long token, Effects out) {
    conflict(asked.remove(token), out);
  }

  private void conflict(Alive claim, Effects out) {
    Entry entry = core.members().get(claim.node());
    if (entry != null && !entry.address().samePlace(claim.address())) {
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
      return check == null ? null : check.claim();
    }
    Entry entry = core.members().get(check.claim().node());
    if (entry != null && !entry.address().samePlace(check.claim().address())) {
      running.put(seqNo, new Check(check.claim(), true));
      ping(seqNo, entry.name(), entry.address(), out);
    }
    return null;
  }
}
