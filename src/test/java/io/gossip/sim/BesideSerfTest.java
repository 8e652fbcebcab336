package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.bench.Samples;
import io.gossip.core.protocol.ProtocolConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Under every fault, on idle and on overloaded hosts, the cluster recovers at least as soon as with
 * Serf's rules, and declares no more healthy members failed. {@code -Dseeds=N} compares more seeds,
 * and {@code -Dpeers=N} larger clusters.
 */
@LongSimulation
class BesideSerfTest {
  private static final int SEEDS = Integer.getInteger("seeds", 6);
  private static final int PEERS = Integer.getInteger("peers", 7);
  private static final int FEWER = PEERS * 3 / 7;

  /** On average. A smaller difference is chance, such as the order of the pings. */
  private static final long NO_MATTER_MILLIS = 500;

  /** The tolerated difference if any host may stall for up to eight seconds. */
  private static final long BUSY_NO_MATTER_MILLIS = 3_000;

  /** A short fault on overloaded hosts evicts a member in only one of several seeds. */
  private static final int SEEDS_TO_DECIDE = Math.max(SEEDS, 200);

  private static final Conditions NO_UDP = Conditions.LAN.withLoss(1);

  private static Map<String, Consumer<Trial>> faults() {
    Map<String, Consumer<Trial>> faults = new LinkedHashMap<>();
    faults.put("a partition of 40 s", trial -> trial.partition(FEWER, 40));
    faults.put("a partition of 5 minutes", trial -> trial.partition(FEWER, 300));
    faults.put("one is cut off", trial -> trial.partition(1, 40));
    faults.put("several are paused", trial -> trial.pause(FEWER, 20));
    faults.put("one hears nobody", trial -> trial.line(true, false, Conditions.CUT, 60));
    faults.put("nobody hears one", trial -> trial.line(false, true, Conditions.CUT, 60));
    faults.put("no UDP at one", trial -> trial.line(true, true, NO_UDP, 60));
    faults.put("one rejects a minority", trial -> trial.firewall(FEWER - 1, Rejection.RESET, 40));
    faults.put("one rejects half", trial -> trial.firewall(PEERS / 2, Rejection.RESET, 40));
    faults.put("one rejects half by ICMP", trial -> trial.firewall(PEERS / 2, Rejection.ICMP, 40));
    faults.put(
        "one hangs five times",
        trial -> {
          for (int i = 0; i < 5; i++) {
            trial.pause(1, 12);
          }
        });
    faults.put("pod churn", trial -> trial.churn(20));
    faults.put(
        "one fault after another",
        trial -> {
          trial.line(false, true, Conditions.CUT, 60);
          trial.partition(FEWER, 40);
          trial.line(true, false, Conditions.CUT, 60);
          trial.pause(FEWER, 20);
          trial.line(false, true, Conditions.CUT, 60);
        });
    return faults;
  }

  private record Sum(long backMillis, List<String> wrongDeaths) {
    void report(String system, String fault) {
      Samples.report(system + "-recovery", fault, backMillis / 1_000.0 / SEEDS);
      Samples.report(system + "-false", fault, wrongDeaths.size());
    }

    @Override
    public String toString() {
      double seconds = backMillis / 1_000.0 / SEEDS;
      return "back after %.1f s, %d wrong deaths".formatted(seconds, wrongDeaths.size());
    }
  }

  private static Sum sum(ProtocolConfig rules, boolean busy, Consumer<Trial> fault) {
    return sum(rules, busy, fault, SEEDS);
  }

  private static Sum sum(ProtocolConfig rules, boolean busy, Consumer<Trial> fault, int seeds) {
    long back = 0;
    List<String> wrong = new ArrayList<>();
    for (int seed = 1; seed <= seeds; seed++) {
      Trial trial = new Trial(seed, PEERS, rules);
      if (busy) {
        trial.overload();
      }
      fault.accept(trial);
      back += trial.backMillis();
      for (String death : trial.wrongDeaths()) {
        wrong.add("seed " + seed + ": " + death);
      }
    }
    return new Sum(back, wrong);
  }

  private static void compare(String name, boolean busy, Consumer<Trial> fault) {
    Sum theirs = sum(ProtocolConfig.lan().memberlistRules(), busy, fault);
    Sum ours = sum(ProtocolConfig.lan(), busy, fault);
    String what = name + (busy ? ", busy: " : ", idle: ") + ours + "; Serf " + theirs;
    System.out.println(what);
    ours.report(busy ? "gossip-busy" : "gossip", name);
    theirs.report(busy ? "serf-busy" : "serf", name);
    long chance = SEEDS * (busy ? BUSY_NO_MATTER_MILLIS : NO_MATTER_MILLIS);
    assertTrue(ours.backMillis() <= theirs.backMillis() + chance, what);
    if (!busy) {
      assertEquals(List.of(), ours.wrongDeaths(), what);
    } else if (ours.wrongDeaths().size() > theirs.wrongDeaths().size()) {
      int byUs = wrongDeathsOfManySeeds(ProtocolConfig.lan(), fault);
      int bySerf = wrongDeathsOfManySeeds(ProtocolConfig.lan().memberlistRules(), fault);
      String many = "%s, %d seeds: %d against %d".formatted(name, SEEDS_TO_DECIDE, byUs, bySerf);
      System.out.println(many);
      assertTrue(byUs <= bySerf, many);
    }
  }

  private static int wrongDeathsOfManySeeds(ProtocolConfig rules, Consumer<Trial> fault) {
    return sum(rules, true, fault, SEEDS_TO_DECIDE).wrongDeaths().size();
  }

  @TestFactory
  Stream<DynamicTest> onIdleHosts() {
    return faults().entrySet().stream()
        .map(
            fault ->
                DynamicTest.dynamicTest(
                    fault.getKey(), () -> compare(fault.getKey(), false, fault.getValue())));
  }

  @TestFactory
  Stream<DynamicTest> onOverloadedHosts() {
    return faults().entrySet().stream()
        .map(
            fault ->
                DynamicTest.dynamicTest(
                    fault.getKey(), () -> compare(fault.getKey(), true, fault.getValue())));
  }

  private record Detected(long millis, int wrongDeaths) {
    @Override
    public String toString() {
      return "detected after %.1f s, %d wrong deaths"
          .formatted(millis / 1_000.0 / SEEDS, wrongDeaths);
    }
  }

  private static Detected detected(ProtocolConfig rules, int peers, int lost, String load) {
    long millis = 0;
    int wrong = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Trial trial = new Trial(seed, peers, rules);
      if (load.equals("overload")) {
        trial.overload();
      } else {
        int slash = load.indexOf('/');
        trial.stalls(
            Long.parseLong(load.substring(0, slash)), Long.parseLong(load.substring(slash + 1)));
      }
      long detection = trial.loseHosts(lost);
      // Both sets of rules get the same time in which to make mistakes.
      trial.sim.runFor(Math.max(0, 60_000 - detection));
      millis += detection;
      wrong += trial.wrongDeaths().size();
    }
    return new Detected(millis, wrong);
  }

  /** The load is the duration of each stall and the mean period, in milliseconds. */
  @ParameterizedTest
  @ValueSource(strings = {"1500/2000", "1900/2000", "3000/5000", "4000/6000", "overload"})
  void lostHostsAreDetectedUnderLoadInAtMostTwiceSerfsTime(String load) {
    int oursWrong = 0;
    int theirsWrong = 0;
    for (int[] size : new int[][] {{3, 1}, {PEERS, 1}, {PEERS, FEWER}}) {
      Detected theirs = detected(ProtocolConfig.lan().memberlistRules(), size[0], size[1], load);
      Detected ours = detected(ProtocolConfig.lan(), size[0], size[1], load);
      String what =
          "%d of %d lost, %s: %s; Serf %s".formatted(size[1], size[0], load, ours, theirs);
      System.out.println(what);
      String lost = size[1] + "/" + size[0];
      Samples.report("gossip-" + lost, load, ours.millis() / 1_000.0 / SEEDS);
      Samples.report("serf-" + lost, load, theirs.millis() / 1_000.0 / SEEDS);
      oursWrong += ours.wrongDeaths();
      theirsWrong += theirs.wrongDeaths();
      assertTrue(ours.millis() <= 2 * theirs.millis(), what);
      assertTrue(ours.wrongDeaths() == 0 || ours.wrongDeaths() < theirs.wrongDeaths(), what);
    }
    Samples.report("gossip-false", load, oursWrong);
    Samples.report("serf-false", load, theirsWrong);
  }

  /** The model reproduces real overload: with Serf's rules, healthy members are declared failed. */
  @Test
  void overloadAloneCausesFewerFalseFailuresThanInSerf() {
    Consumer<Trial> nothing = trial -> trial.sim.runFor(300_000);
    Sum theirs = sum(ProtocolConfig.lan().memberlistRules(), true, nothing);
    assertTrue(theirs.wrongDeaths().size() > 0, "nothing to compare with");
    compare("no fault", true, nothing);
  }
}
