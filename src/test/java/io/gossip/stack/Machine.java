package io.gossip.stack;

import io.gossip.shareddata.raft.SimulatedDisk;
import io.gossip.sim.SimPeer;
import java.util.ArrayList;
import java.util.List;

/** A place in the deployment. It keeps its zone, its volume and its links across restarts. */
final class Machine {
  record Snapshot(long at, SimulatedDisk disk) {}

  final String zone;
  final boolean server;
  final Resolver resolver = new Resolver();

  /** Earlier states of {@link #disk}, as volume snapshots have them. */
  final List<Snapshot> snapshots = new ArrayList<>();

  /** Null without a volume. */
  SimulatedDisk disk;

  /** Whether the option {@code dataDirectory} is missing although there is a volume. */
  boolean directoryDropped;

  /** Whether it belongs to another cluster, and has the default options. */
  boolean foreign;

  /** The seeds of its processes; null for those of the {@link Cluster}. */
  List<String> seeds;

  SimPeer peer;

  /** The latest process. */
  AppProcess process;

  Machine(String zone, boolean server) {
    this.zone = zone;
    this.server = server;
  }

  boolean up() {
    return process != null && process.up();
  }

  boolean usesDisk() {
    return disk != null && !directoryDropped;
  }

  @Override
  public String toString() {
    return peer == null ? "a new machine" : peer.name();
  }
}
