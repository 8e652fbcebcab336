package io.gossip.core.peer;

import io.gossip.core.message.UserMessage;
import io.gossip.core.protocol.Hash64;
import io.gossip.core.protocol.Layer;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.serf.DialectRules;
import io.gossip.core.serf.SerfEffects;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Bare memberlist: what SWIM sees is what users see, and user messages and state are theirs.
 *
 * <p>A member of such a pool tells only a few others of its messages and counts on them to pass on
 * what is news (Alertmanager's silences and notifications do). We cannot read them, so we pass each
 * on once as it came: without that, the more peers of ours a pool has, the fewer hear a message.
 */
final class PlainRules implements DialectRules, Layer {
  /** No rumour lives as long; the same payload is a new message later. */
  private static final long KNOWN_MILLIS = 60_000;

  private static final int MAX_KNOWN = 8_192;

  /** Members that memberlist itself tells per power of ten of the pool. */
  private static final int PASSED_TO = 4;

  private final LayerDoor door;
  private final LinkedHashMap<Long, Long> passed = new LinkedHashMap<>();
  private Supplier<Bytes> userState;

  PlainRules(LayerDoor door) {
    this.door = door;
  }

  /** What each push/pull carries for the application from now on. */
  void carry(Supplier<Bytes> state) {
    userState = state;
  }

  @Override
  public Bytes localState() {
    return userState == null ? Bytes.EMPTY : userState.get();
  }

  @Override
  public boolean needsPushPulls() {
    return userState != null;
  }

  @Override
  public boolean marksMembers() {
    return false;
  }

  @Override
  public long beside() {
    return 0;
  }

  /** What the application says concerns no member. */
  @Override
  public Bytes stateOf(Set<String> members) {
    return Bytes.EMPTY;
  }

  @Override
  public Bytes ackPayload() {
    return Bytes.NIL;
  }

  @Override
  public void changed(long now, MemberChange change, SerfEffects out) {
    out.shown(change);
  }

  @Override
  public void received(long now, MemberAddress from, Bytes payload, SerfEffects out) {
    passOn(now, from, payload, out);
    out.message(from, payload);
  }

  /**
   * To plain peers alone: ours are told of what ours have to say by other ways. What fits no packet
   * its sender has told everybody himself, over streams.
   */
  private void passOn(long now, MemberAddress from, Bytes payload, SerfEffects out) {
    if (door.size(new UserMessage(payload)) > door.room()) {
      return;
    }
    Iterator<Long> oldest = passed.values().iterator();
    while (oldest.hasNext() && now - oldest.next() > KNOWN_MILLIS) {
      oldest.remove();
    }
    long hash = new Hash64().add(payload).value();
    if (passed.size() >= MAX_KNOWN || passed.putIfAbsent(hash, now) != null) {
      return;
    }
    int count = PASSED_TO * (int) Math.ceil(Math.log10(door.present() + 1));
    List<MemberRecord> others =
        door.pick(
            now, count, member -> !door.ours(member.name()) && !member.address().samePlace(from));
    for (MemberRecord other : others) {
      door.send(other.address(), payload, out);
    }
  }

  @Override
  public void remoteState(long now, Bytes state, SerfEffects out) {
    out.userState(state);
  }

  @Override
  public void measured(String member, double rttMillis, Bytes payload) {}

  @Override
  public void joined(long now) {}

  /**
   * Nobody can be asked in this dialect, and going without a vote would let anybody send anybody
   * away by taking his name: both stay, as in memberlist, and the conflict is published.
   */
  @Override
  public void contested(String name, MemberAddress claimed, SerfEffects out) {}

  @Override
  public void rivalAnswered(long now, MemberAddress rival, SerfEffects out) {}

  @Override
  public void tags(Map<String, String> own) {}

  @Override
  public boolean leave(long now, SerfEffects out) {
    return true;
  }

  @Override
  public void rejoined() {}

  @Override
  public boolean woken(long now, Wakeup.OfLayer wakeup, SerfEffects out) {
    return false;
  }
}
