package io.gossip.core.serf;

import io.gossip.core.message.serf.SerfMessage;
import io.gossip.core.message.serf.SerfPayloads;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.random.RandomGenerator;

/** What all rules of this room stand on. */
record Ground(LayerDoor door, SerfPayloads codec, SerfConfig config, RandomGenerator random) {

  void gossip(Lane lane, SerfMessage message) {
    door.broadcast(lane, codec.encode(message));
  }

  String self() {
    return door.self();
  }

  boolean ours(MemberAddress address) {
    return address.samePlace(door.selfAddress());
  }

  void sendRaw(MemberAddress to, Bytes payload, SerfEffects out) {
    door.send(to, payload, out);
  }
}
