package io.gossip.shareddata.replicated;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Host;
import java.util.List;
import java.util.Random;

/** The host of a stopped node whose log is replayed. It has clocks, but no timers or network. */
record OfflineHost(String self, Random random) implements Host {
  @Override
  public List<String> nodes() {
    return List.of(self);
  }

  @Override
  public boolean ended(String node) {
    return false;
  }

  @Override
  public long now() {
    return System.nanoTime() / 1_000_000;
  }

  @Override
  public long time() {
    return System.currentTimeMillis();
  }

  @Override
  public void after(long millis, Runnable task) {
    throw stopped();
  }

  @Override
  public void send(String node, ByteWriter message) {
    throw stopped();
  }

  @Override
  public void announce(Bytes told) {
    throw stopped();
  }

  private IllegalStateException stopped() {
    return new IllegalStateException("Node " + self + " is not running");
  }
}
