package io.gossip.node.transport;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Origin;
import io.gossip.core.peer.Peer;
import io.gossip.core.peer.PeerEffects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Wakeup;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.Faults;
import io.gossip.node.stats.MonotonicClock;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Every way into the peer, with the time and without errors coming out: one that the core throws is
 * counted and logged, and the peer goes on. Before {@link #attach} everything is left out.
 */
public final class PeerInputs implements InboundStreams.Answerer, WatchStreams.Owner {
  private final MonotonicClock clock;
  private final Faults faults;
  private final Counters counters;
  private Peer peer;
  private PeerEffects effects;

  public PeerInputs(MonotonicClock clock, Faults faults, Counters counters) {
    this.clock = clock;
    this.faults = faults;
    this.counters = counters;
  }

  public void attach(Peer newPeer, PeerEffects newEffects) {
    peer = newPeer;
    effects = newEffects;
  }

  /** Nothing comes in any more. */
  public void detach() {
    peer = null;
  }

  @Override
  public boolean attached() {
    return peer != null;
  }

  /** The name of the other live vertx-gossip peer at an address, or {@code null}. */
  public String peerAt(MemberAddress address) {
    return peer == null ? null : peer.peerAt(address);
  }

  public void received(Origin origin, GossipMessage message) {
    step("received", now -> peer.received(now, origin, message, effects));
  }

  @Override
  public void streamReceived(long token, MemberAddress from, GossipMessage request) {
    step("streamReceived", now -> peer.streamReceived(now, token, from, request, effects));
  }

  void streamAnswered(long token, GossipMessage answer) {
    step("streamAnswered", now -> peer.streamAnswered(now, token, answer, effects));
  }

  void streamFailed(long token, StreamFailure why, String detail) {
    step("streamFailed", now -> peer.streamFailed(now, token, why, detail, effects));
  }

  @Override
  public void watchOpened(long token, GossipMessage answer) {
    step("watchOpened", now -> peer.watches().opened(now, token, answer, effects));
  }

  @Override
  public void watchEnded(long token, boolean closed) {
    if (closed) {
      step("watchEnded", now -> peer.watches().closed(now, token, effects));
    } else {
      step("watchEnded", now -> peer.watches().ended(now, token, effects));
    }
  }

  @Override
  public void watcherEnded(long token) {
    step("watcherEnded", now -> peer.watches().watcherEnded(token));
  }

  /** Our timers came late by so many milliseconds. */
  public void lagged(long millis) {
    counters.add("lags");
    step("lagged", now -> peer.lagged(now, millis, effects));
  }

  public void woken(Wakeup wakeup) {
    step("woken", now -> peer.woken(now, wakeup, effects));
  }

  public void resolved(String seed, List<MemberAddress> addresses) {
    step("resolved", now -> peer.resolved(now, seed, addresses, effects));
  }

  /** The peer advertises this address from now on. */
  public void moved(MemberAddress address) {
    step("moved", now -> peer.move(now, address, effects));
  }

  private void step(String name, LongConsumer input) {
    if (peer == null) {
      counters.add("drops.not-running");
      return;
    }
    try {
      peer.at(System.nanoTime());
      long set = clock.follow();
      if (set > 0) {
        counters.add("clock.set");
        peer.clockSet(clock.now(), set, effects);
      }
      input.accept(clock.now());
    } catch (RuntimeException e) {
      faults.report(name, e);
    }
  }
}
