package io.gossip.client;

import io.gossip.bus.StateJson;
import io.gossip.core.crdt.LastWriteRegister;
import io.gossip.member.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An immutable last-writer-wins register that also retains the concurrent writes that lost. */
public final class Register {
  /**
   * The latest write of one peer.
   *
   * @param value any JSON value
   * @param seen the latest timestamp of each peer that the writer had seen
   */
  public record Write(Object value, HybridTime time, Map<String, HybridTime> seen) {
    public Write {
      seen = Map.copyOf(seen);
    }

    private static Write of(LastWriteRegister.Write write) {
      Map<String, HybridTime> seen = new TreeMap<>();
      write.seen().forEach((peer, time) -> seen.put(peer, HybridTime.of(time)));
      Object value = StateJson.value(Bytes.ofText(write.json()));
      return new Write(value, HybridTime.of(write.time()), seen);
    }
  }

  private final Optional<Write> winner;
  private final List<Write> losers;

  Register(LastWriteRegister merged) {
    winner = merged.winner().map(Write::of);
    losers = merged.losers().stream().map(Write::of).toList();
  }

  /** Returns the winning write, or empty if there are no writes. */
  public Optional<Write> winner() {
    return winner;
  }

  /**
   * Returns the winning JSON value, or empty if there are no writes or the value is {@code null}.
   */
  public Optional<Object> value() {
    return winner().map(Write::value);
  }

  /** Returns the writes that were concurrent with the winner and lost, newest first. */
  public List<Write> losers() {
    return losers;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Register register
        && winner.equals(register.winner)
        && losers.equals(register.losers);
  }

  @Override
  public int hashCode() {
    return winner.hashCode() * 31 + losers.hashCode();
  }

  @Override
  public String toString() {
    return winner.map(String::valueOf).orElse("unset")
        + (losers.isEmpty() ? "" : " over " + losers);
  }
}
