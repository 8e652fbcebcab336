package io.gossip.core.state;

import io.gossip.member.Bytes;
import java.util.List;

/** Signs nothing and accepts all state. */
final class Unsigned implements Signing {
  @Override
  public boolean signs() {
    return false;
  }

  @Override
  public Bytes sign(List<Bytes> words) {
    return Bytes.EMPTY;
  }

  @Override
  public boolean needs(String member) {
    return false;
  }

  @Override
  public boolean signed(String member, List<Bytes> words, Bytes value) {
    return true;
  }
}
