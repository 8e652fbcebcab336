package io.gossip.sim;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * What a scenario has shown. Everything follows from the seed; nothing here is wall-clock time.
 *
 * @param formedMillis until all agreed after the start; -1 if they never did
 * @param firstDeath from each kill until the first peer declared it dead
 * @param knownToAll from each kill until the last running peer had declared it dead; only of those
 *     whom no running peer holds present any more
 * @param noticed how many running peers declared a killed one dead within each second after its
 *     kill: the first figure is for the first second, and so on
 * @param noticedWithin the same by time: how many within so many milliseconds (1, 2, 5, 10, 20 and
 *     so on) and not within the bound before
 * @param missedDeaths pairs of a killed and a running peer that still holds it present
 * @param wrongDeaths deaths declared of peers that were running, by anybody
 * @param wrongAmongHealthy those among them that concern only peers that no fault ever hit
 * @param wrongPerMemberHour wrong deaths for each peer that was there and hour
 * @param agreedAgainMillis from the end of the last fault until all agreed, for 10 s or to the end
 *     of the run; -1 if they did not
 * @param messages that went out in datagrams since the faults began, by kind
 * @param trace hash of everything that was sent and published
 * @param settledMillis for each kill, partition and zone fault in the order of their start: the
 *     time until every running peer listed only the members that it could reach; -1 if the fault or
 *     the run ended first
 */
public record Outcome(
    Scenario scenario,
    long seed,
    long formedMillis,
    Figures firstDeath,
    Figures knownToAll,
    List<Integer> noticed,
    SortedMap<Long, Integer> noticedWithin,
    int missedDeaths,
    int wrongDeaths,
    int wrongAmongHealthy,
    double wrongPerMemberHour,
    long agreedAgainMillis,
    Load load,
    Map<String, Long> messages,
    List<Sample> samples,
    String trace,
    List<Long> settledMillis) {
  /** The most bytes, including headers, that the average running peer sent in one second. */
  public double peakBytesPerSecond() {
    return samples.stream()
        .mapToDouble(
            each -> (each.bytes() + each.headerBytes()) / (double) Math.max(1, each.running()))
        .max()
        .orElse(0);
  }

  /** Seconds that all peers together were there since the faults began. */
  public double peerSeconds() {
    return peerSeconds(scenario, samples);
  }

  static double peerSeconds(Scenario scenario, List<Sample> samples) {
    double millis = 0;
    long before = 0;
    int running = scenario.peers();
    for (Sample sample : samples) {
      millis += (double) running * (sample.atMillis() - before);
      before = sample.atMillis();
      running = sample.running();
    }
    return millis / 1_000;
  }

  /** What a peer that is there sends on average while the faults run. */
  public record Load(
      double payloadBytesPerSecond,
      double headerBytesPerSecond,
      double packetsPerSecond,
      double streamsPerSecond,
      int largestPacket) {}
}
