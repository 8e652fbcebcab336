package io.gossip.core.peer;

import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.state.Signing;
import io.gossip.member.Bytes;
import java.util.List;

/** Signs and verifies shared state with the members' signing keys. */
final class MemberKeys implements Signing {
  private final LayerDoor door;

  MemberKeys(LayerDoor door) {
    this.door = door;
  }

  @Override
  public boolean signs() {
    return door.signs();
  }

  @Override
  public Bytes sign(List<Bytes> words) {
    return door.sign(words).value();
  }

  @Override
  public boolean needs(String member) {
    return door.needsSignature(member);
  }

  @Override
  public boolean signed(String member, List<Bytes> words, Bytes value) {
    return door.signed(member, words, value);
  }
}
