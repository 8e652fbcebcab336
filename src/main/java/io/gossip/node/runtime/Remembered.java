package io.gossip.node.runtime;

import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import java.util.List;

/**
 * What a peer knows from an earlier run.
 *
 * @param name empty if none is remembered
 * @param incarnation to start with, 1 or more, never used before
 * @param peers last known state of the others; never this peer itself
 * @param state keys of shared state, the own and others' as last known
 * @param signingKey key pair of this peer in base64, a secret; empty if none is remembered
 */
public record Remembered(
    String name, long incarnation, List<Member> peers, List<StateEntry> state, String signingKey) {
  /** A peer that starts for the first time, or without a store. */
  public static final Remembered NOTHING = new Remembered("", 1, List.of());

  public Remembered {
    peers = List.copyOf(peers);
    state = List.copyOf(state);
  }

  /** Without a key pair. */
  public Remembered(String name, long incarnation, List<Member> peers, List<StateEntry> state) {
    this(name, incarnation, peers, state, "");
  }

  /** Without any state. */
  public Remembered(String name, long incarnation, List<Member> peers) {
    this(name, incarnation, peers, List.of());
  }

  /** The same under the name that the peer has now. */
  Remembered called(String now) {
    return new Remembered(now, incarnation, peers, state, signingKey);
  }

  /** Without the key pair: it is a secret. */
  @Override
  public String toString() {
    return name + " " + incarnation + " " + peers + " " + state;
  }
}
