package io.gossip.sim;

import io.gossip.core.peer.PacketRoutes;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Lets tests of other packages run further layers inside simulated peers: on their timeline, their
 * event loops and their network. None of this is public API of the simulator.
 */
public final class SimulatedHosts {
  private final Simulation simulation;
  private final ProtocolConfig protocol;
  private final Map<SimPeer, Consumer<MemberEvent>> listeners = new HashMap<>();

  public SimulatedHosts(long seed, ProtocolConfig protocol) {
    this.protocol = protocol;
    simulation = new Simulation(seed, protocol, Conditions.LAN);
    simulation.withoutHistory();
    simulation.watch(
        new Observer() {
          @Override
          public void published(long now, SimPeer peer, MemberEvent event) {
            listeners.get(peer).accept(event);
          }
        });
  }

  public Simulation simulation() {
    return simulation;
  }

  public VirtualTime time() {
    return new VirtualTime(simulation.timeline());
  }

  /** Creates a peer at a new address, without starting it. */
  public SimPeer create(String name, List<String> seeds) {
    return new SimPeer(simulation, name, simulation.freshAddress(), protocol, seeds);
  }

  /**
   * Starts a new run of a peer. It restores no shared state, because a real peer does not store the
   * keys of the cluster manager and deletes those of services.
   *
   * @param remembering whether it has a store with its incarnation and the members
   */
  public void start(
      SimPeer peer, boolean remembering, PacketRoutes.Mode mode, Consumer<MemberEvent> listener) {
    if (!remembering) {
      peer.forgetDisk();
    }
    peer.state().forgetDisk();
    listeners.put(peer, listener);
    peer.create();
    peer.route(new SimulatedFallback(this, peer, protocol, mode));
    peer.peer().start(peer.now(), peer.effects());
  }

  /** Sets the seeds of a peer's next run, and whether it has a label. */
  public void configure(SimPeer peer, List<String> seeds, boolean labeled) {
    peer.seeds(seeds);
    peer.labeled(labeled);
  }

  /** Changes the results of a peer's lookups. An empty list is a failure. */
  public void lookups(SimPeer peer, UnaryOperator<List<MemberAddress>> change) {
    peer.lookups(change);
  }

  /** Sets the clock with which a peer starts. */
  public void setClock(SimPeer peer, long aheadMillis) {
    peer.clockAhead(aheadMillis);
  }

  public long clock(SimPeer peer) {
    return peer.now();
  }

  public void crash(SimPeer peer) {
    peer.crash();
  }

  public void pause(SimPeer peer, long millis) {
    peer.pause(millis);
  }

  public boolean paused(SimPeer peer) {
    return peer.paused();
  }

  /** Runs an input on a peer's event loop: now, or after its pause. */
  public void input(SimPeer peer, Runnable input) {
    peer.input(input);
  }

  /** Waits for the confirmation with the token that a state command has returned. */
  public void await(SimPeer peer, long token, Consumer<List<String>> missing) {
    peer.state().await(token, missing);
  }

  /** Changes one direction of a link until {@link Simulation#heal}. */
  public void link(MemberAddress from, MemberAddress to, Conditions conditions) {
    simulation.network().links().link(from, to, conditions);
  }

  /** Drops the datagrams in one direction of a link until {@link Simulation#heal}. */
  public void dropUdp(MemberAddress from, MemberAddress to) {
    simulation.network().links().blockUdp(from, to);
  }

  /** From now on, a proxy accepts the connections to a process that has ended. */
  public void addSidecars() {
    simulation.network().links().addSidecars();
  }

  /** From now on, a router answers "no route" to the connections that would get no response. */
  public void answerNoRoute() {
    simulation.network().links().answerNoRoute();
  }

  /** Returns a new address whose host is gone. */
  public MemberAddress silentAddress() {
    MemberAddress address = simulation.freshAddress();
    simulation.network().links().remove(address);
    return address;
  }

  /** Whether a TCP connection between two addresses carries data now. */
  public boolean connects(MemberAddress one, MemberAddress other) {
    Links links = simulation.network().links();
    return links.of(one, other).tcp() == Conditions.Tcp.WORKS
        && links.of(other, one).tcp() == Conditions.Tcp.WORKS;
  }

  /** Whether both directions of a link have these conditions, apart from {@link #dropUdp}. */
  public boolean bothWays(MemberAddress one, MemberAddress other, Conditions conditions) {
    Links links = simulation.network().links();
    return links.of(one, other).equals(conditions) && links.of(other, one).equals(conditions);
  }

  /** Draws the time that a TCP segment takes, including its retransmissions. */
  public long delay(MemberAddress from, MemberAddress to) {
    return simulation.network().streamDelay(from, to);
  }

  /** Makes an event part of {@link Simulation#trace}. */
  public void trace(SimPeer peer, String event) {
    simulation.noted(peer, event);
  }
}
