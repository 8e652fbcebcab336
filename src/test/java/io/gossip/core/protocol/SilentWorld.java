package io.gossip.core.protocol;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Watch;
import io.gossip.member.MemberAddress;
import java.util.List;

/** A world that discards all effects. */
public class SilentWorld implements World {
  @Override
  public void sendPacket(MemberAddress to, List<Encoded> parts, boolean checksummed) {}

  @Override
  public void openStream(long token, MemberAddress to, GossipMessage request) {}

  @Override
  public void reply(long token, GossipMessage answer) {}

  @Override
  public void closeStream(long token) {}

  @Override
  public void openWatch(long token, MemberAddress to, Watch hello) {}

  @Override
  public void closeWatch(long token) {}

  @Override
  public void keepStream(long token, Watch answer) {}

  @Override
  public void wakeAfter(long millis, Wakeup wakeup) {}

  @Override
  public void resolve(String seed) {}

  @Override
  public void joinEnded(long token, MemberAddress address, String problem) {}

  @Override
  public void leaveEnded() {}

  @Override
  public void conflicted(String name, MemberAddress known, MemberAddress claimed) {}

  @Override
  public void incompatible(Refusal reason, MemberAddress from, String problem) {}

  @Override
  public void refused(Refusal reason, MemberAddress from) {}
}
