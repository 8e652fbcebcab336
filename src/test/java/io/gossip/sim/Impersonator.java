package io.gossip.sim;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateSignature;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.LeaveIntent;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.SerfTags;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateVersion;
import java.util.List;
import java.util.Map;

/** A forger that also speaks in the names of members, which only signatures can stop. */
final class Impersonator extends Forger {
  private static final Bytes TAGS = new SerfTags().encode(Map.of("role", "forged"));

  private long sent;

  Impersonator(Simulation simulation, MemberAddress address) {
    super(simulation, address);
  }

  /** Sends one packet that claims that a member has left, has moved, or has other tags. */
  void impersonate(List<SimPeer> peers) {
    SimPeer target = peers.get(random.nextInt(peers.size()));
    SimPeer subject = peers.get(random.nextInt(peers.size()));
    long known = subject.running() ? subject.peer().incarnation() : 1;
    long incarnation = known + random.nextInt(3);
    GossipMessage claim =
        switch (random.nextInt(4)) {
          case 0 -> new Dead(incarnation, subject.name(), subject.name());
          case 1 -> alive(incarnation, subject.name());
          case 2 -> new UserMessage(leave(subject));
          default ->
              new Alive(
                  incarnation,
                  subject.name(),
                  subject.address(),
                  TAGS,
                  Bytes.ofHex("010502020505"),
                  Announcement.PLAIN);
        };
    send(target, seal(claim));
  }

  /** Sends one packet that replaces or deletes a member's state. */
  void write(List<SimPeer> peers) {
    SimPeer target = peers.get(random.nextInt(peers.size()));
    SimPeer subject = peers.get(random.nextInt(peers.size()));
    StateVersion known = subject.running() ? subject.peer().state().version() : StateVersion.ZERO;
    StateVersion next =
        new StateVersion(known.generation(), known.counter() + 1 + random.nextInt(3));
    long left = random.nextBoolean() ? 0 : 60_000;
    List<StateDelta.Item> forged =
        random.nextInt(3) == 0
            ? List.of()
            : List.of(new StateDelta.Item("role", Bytes.ofText("\"forged\""), next, left, ""));
    StateVersion from = random.nextBoolean() ? StateVersion.ZERO : known;
    StateDelta.OfOwner change =
        new StateDelta.OfOwner(subject.name(), StateVersion.ZERO, from, next, 0, forged);
    Bytes noise = Bytes.wrap(new byte[] {(byte) ++sent});
    StateSignature by = new StateSignature(Bytes.EMPTY, noise, List.of(), noise);
    StateDelta delta = StateDelta.of(random.nextBoolean() ? change : change.signed(by));
    send(target, seal(delta));
  }

  /** Returns a leave intent of Serf that is later than all earlier ones. */
  private Bytes leave(SimPeer subject) {
    return new SerfCodec().encode(new LeaveIntent(1_000_000L + ++sent, subject.name(), false));
  }
}
