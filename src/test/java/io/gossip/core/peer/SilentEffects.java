package io.gossip.core.peer;

import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.SilentWorld;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;

/** A world in which nothing happens, and an application that hears nothing. */
class SilentEffects extends SilentWorld implements PeerEffects {
  @Override
  public void deliver(MemberAddress from, String origin, String channel, Bytes payload) {}

  @Override
  public void stateChanged(StateEntry entry) {}

  @Override
  public void userState(Bytes state) {}

  @Override
  public void event(UserEvent event) {}

  @Override
  public void asked(IncomingQuery query) {}

  @Override
  public void acked(long token, String from) {}

  @Override
  public void answered(long token, String from, Bytes payload) {}

  @Override
  public void queryEnded(long token) {}

  @Override
  public void nameLost(MemberAddress rival) {}

  @Override
  public void publish(MemberEvent event) {}

  @Override
  public void partition(PartitionNews news) {}
}
