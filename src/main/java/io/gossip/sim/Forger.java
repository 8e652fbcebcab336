package io.gossip.sim;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateSignature;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.LeaveIntent;
import io.gossip.core.wire.MessageCodec;
import io.gossip.core.wire.PacketCodec;
import io.gossip.core.wire.SerfCodec;
import io.gossip.core.wire.SerfTags;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateVersion;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A stranger that sends forged claims: deaths of the living, ghosts, absurd incarnations, noise.
 */
final class Forger {
  /** Members that never were, of all forgers together. */
  static final int GHOSTS = 50;

  private static final long MAX_INCARNATION = 0xffff_ffffL;

  /** The tag {@code role=forged}. */
  static final Bytes TAGS = new SerfTags().encode(Map.of("role", "forged"));

  private final Simulation simulation;
  private final Random random;
  private final MemberAddress address;
  private final MessageCodec codec = new MessageCodec();
  private final PacketCodec packets = new PacketCodec(WireOptions.PLAIN);
  private long said;

  Forger(Simulation simulation, MemberAddress address) {
    this.simulation = simulation;
    this.address = address;
    this.random = new Random(simulation.random().nextLong());
  }

  /** Sends one packet to a random peer. */
  void strike(List<SimPeer> peers) {
    SimPeer target = peers.get(random.nextInt(peers.size()));
    SimPeer subject = peers.get(random.nextInt(peers.size()));
    byte[] packet = packets.seal(List.of(codec.encode(claim(subject))), false);
    if (random.nextInt(4) == 0) {
      packet[random.nextInt(packet.length)] ^= (byte) (1 << random.nextInt(8));
    }
    simulation.network().datagram(address, target.address(), packet);
  }

  /** Sends one packet in the name of a member: it has left, moved, or has other tags. */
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
    byte[] packet = packets.seal(List.of(codec.encode(claim)), false);
    simulation.network().datagram(address, target.address(), packet);
  }

  /** Sends one packet with state in the name of a member: other values, or that all are gone. */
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
    Bytes noise = Bytes.wrap(new byte[] {(byte) ++said});
    StateSignature by = new StateSignature(Bytes.EMPTY, noise, List.of(), noise);
    StateDelta delta = StateDelta.of(random.nextBoolean() ? change : change.signed(by));
    byte[] packet = packets.seal(List.of(codec.encode(delta)), false);
    simulation.network().datagram(address, target.address(), packet);
  }

  /** Serf's word for it, later than all that were said. */
  private Bytes leave(SimPeer subject) {
    return new SerfCodec().encode(new LeaveIntent(1_000_000L + ++said, subject.name(), false));
  }

  private GossipMessage claim(SimPeer subject) {
    long incarnation = random.nextInt(3) == 0 ? MAX_INCARNATION : random.nextInt(3_000);
    return switch (random.nextInt(4)) {
      case 0 -> new Suspect(incarnation, subject.name(), "forger");
      case 1 -> new Dead(incarnation, subject.name(), "forger");
      case 2 -> alive(incarnation, subject.name());
      default -> alive(1, "ghost-" + random.nextInt(GHOSTS));
    };
  }

  private Alive alive(long incarnation, String name) {
    return new Alive(
        incarnation, name, address, Bytes.EMPTY, Bytes.ofHex("010502020505"), Announcement.PLAIN);
  }
}
