package io.gossip.protocol.membership;

import io.gossip.member.MemberAddress;
import io.gossip.message.Alive;
import io.gossip.message.Announcement;
import io.gossip.message.Ping;
import io.gossip.message.Source;
import io.gossip.protocol.Effects;
import io.gossip.protocol.Wakeup;
import io.gossip.protocol.context.OwnWord;
import io.gossip.protocol.context.SwimContext;
import io.gossip.protocol.table.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * When one of ours claims the name of a present member at a new address, with a newer incarnation:
 * the old address is pinged, and if nobody answers there, the member has moved (wire §5).
 */
public final class AddressCheck {
  /** More at a time than any honest change of addresses needs at one peer. */
  private static final int MAX_CHECKS = 1024;

  private final SwimContext core;
  private final Map<Long, Check> running = new HashMap<>();
  private final Map<Long, MemberAddress> rivals = new HashMap<>();

  /**
   * What is claimed.
   *
   * @param again whether the old address is asked for the second time
   */
  private record Check(Alive claim, boolean again) {}

  public AddressCheck(SwimContext core) {
    this.core = core;
  }

  void start(long now, Alive claim, Entry entry, Effects out) {
    boolean known =
        running.values().stream()
            .anyMatch(
                check ->
                    check.claim().node().equals(claim.node())
                        && check.claim().address().equals(claim.address()));
    if (known || running.size() >= MAX_CHECKS) {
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

  /** The old address answered: two nodes use one name. */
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
    if (entry != null) {
      out.conflicted(entry.name(), entry.address(), check.claim().address());
    }
    return true;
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
