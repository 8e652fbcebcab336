package io.gossip.core.peer;

import io.gossip.core.message.StateDigest;
import io.gossip.core.protocol.Swim;
import io.gossip.core.state.States;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a user can ask of the shared state of a group. */
public final class StateCommands {
  private final SharedState state;
  private final Swim swim;
  private final InputProcessor inputs;

  StateCommands(SharedState state, Swim swim, InputProcessor inputs) {
    this.state = state;
    this.swim = swim;
    this.inputs = inputs;
  }

  /**
   * Writes an own key and tells everybody.
   *
   * @param value JSON, not empty
   * @param ttlMillis it lives; 0 for ever
   * @param channel whose members alone are shown it; empty for all
   * @throws io.gossip.member.internal.LimitExceeded if the key's quota is full; nothing is changed
   * @throws IllegalArgumentException if the key or the channel is malformed
   */
  public StateEntry set(
      long now, String key, Bytes value, long ttlMillis, String channel, PeerEffects out) {
    return inputs.call(now, out, door -> state.set(now, key, value, ttlMillis, channel, door));
  }

  /**
   * Writes several own keys as one change and asks all others to confirm it.
   *
   * @param values at least one; none of them empty
   * @param ttlMillis they live; 0 for ever
   * @param channel whose members alone are shown them; empty for all
   * @return the version of all these keys
   * @throws io.gossip.member.internal.LimitExceeded as {@link #set}; nothing is changed
   */
  public StateVersion setAll(
      long now, Map<String, Bytes> values, long ttlMillis, String channel, PeerEffects out) {
    return inputs.call(now, out, door -> state.setAll(now, values, ttlMillis, channel, door));
  }

  /** The version of what this peer has written last; zero if nothing. */
  public StateVersion version() {
    return state.states().known(swim.name());
  }

  /**
   * Waits until all present members that share state hold what this peer has written, up to a
   * version; {@link PeerEffects#confirmed} comes then, or when the time is over.
   *
   * @return the token that it comes with; 0 if all hold it already, and then it does not come
   */
  public long confirm(long now, StateVersion version, long millis, PeerEffects out) {
    return inputs.call(now, out, door -> state.confirm(now, version, millis, door));
  }

  /**
   * Waits up to a second until another member has this peer's change of a register or set, so that
   * the change survives a crash; {@link PeerEffects#confirmed} comes then.
   *
   * @return the token that it comes with; 0 for an ordinary key, or if no other member is alive
   */
  public long handOver(long now, String key, PeerEffects out) {
    return inputs.call(now, out, door -> state.handOver(now, key, door));
  }

  /**
   * Waits until this peer holds all that another member held at a moment after this call; {@link
   * PeerEffects#confirmed} comes then.
   *
   * @param patient whether to wait for a group that is still sought, too
   * @return the token that it comes with; 0 if there is nothing to wait for
   */
  public long catchUp(long now, boolean patient, PeerEffects out) {
    return inputs.call(now, out, door -> state.catchUp(now, patient, door));
  }

  /**
   * Deletes an own key; false if there is none. The key of a register or set stands for the value,
   * whoever has written it: this peer's key then records the deletion.
   */
  public boolean delete(long now, String key, PeerEffects out) {
    return inputs.call(now, out, door -> state.delete(now, key, door));
  }

  /** A key that is shown; {@code null} if there is none. */
  public StateEntry get(long now, String peer, String key) {
    return state.states().get(now, peer, key);
  }

  /** All keys that are shown, by owner and key. */
  public List<StateEntry> list(long now) {
    return state.states().list(now);
  }

  /** The keys that are shown and begin with a prefix, by owner and key. */
  public List<StateEntry> list(long now, String prefix) {
    return state.states().list(now, prefix);
  }

  /** Up to which version each owner's state is known, without a gap. */
  public Map<String, StateVersion> owners() {
    Map<String, StateVersion> owners = new TreeMap<>();
    for (StateDigest.Known known : state.states().owners()) {
      owners.put(known.owner(), known.version());
    }
    return owners;
  }

  /** Sizes of what is held, for gauges. */
  public States.Totals totals() {
    return state.states().totals();
  }
}
