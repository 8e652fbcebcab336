package io.gossip.sim;

import io.gossip.core.crdt.LastWriteRegister;
import io.gossip.core.crdt.ObservedRemoveSet;
import io.gossip.core.crdt.Part;
import io.gossip.core.crdt.ValueType;
import java.util.Set;

/** The registers and sets of a simulated peer. It reads and writes them as the client does. */
record SimValues(SimPeer peer) {
  LastWriteRegister register(String name) {
    return read(ValueType.REGISTER, name);
  }

  /** The JSON of a register's value; "unset" if nobody has written it. */
  String get(String name) {
    return register(name).winner().map(LastWriteRegister.Write::json).orElse("unset");
  }

  void set(String name, String json) {
    write(ValueType.REGISTER, name, register(name).set(peer.name(), json, peer.now()));
  }

  Set<String> elements(String name) {
    return read(ValueType.SET, name).elements();
  }

  void add(String name, String element) {
    String run = Long.toHexString(peer.peer().liveRuns().get(peer.name()).id());
    write(ValueType.SET, name, read(ValueType.SET, name).add(run, element, peer.now()));
  }

  void remove(String name, String element) {
    ObservedRemoveSet rest = read(ValueType.SET, name).remove(element);
    write(ValueType.SET, name, rest);
  }

  /** Runs an action when the last change of a key has succeeded. */
  void onceWritten(String key, Runnable succeeded) {
    long token = peer.peer().state().handOver(peer.now(), key, peer.effects());
    peer.state().await(token, missing -> succeeded.run());
  }

  private <P extends Part<P>> P read(ValueType<P> type, String name) {
    return type.read(type.key(name), peer.peer().state().list(peer.now()), peer.now()).value();
  }

  private <P extends Part<P>> void write(ValueType<P> type, String name, P value) {
    peer.state().set(type.key(name), value.encode(peer.name()).text());
  }
}
