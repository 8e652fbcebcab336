package io.gossip.faults;

import io.gossip.bench.Samples;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Applies every kind of fault to seven hosts, and prints the results of vertx-gossip and of real
 * Serf agents on the same hosts. {@code src/build/faults.sh} runs it.
 */
public final class FaultTable {
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f", "g");
  private static final int PATIENCE = 180;
  private static final int REST_SECONDS = 10;

  private FaultTable() {}

  /**
   * Arguments: the number of busy loops, the repetitions of each fault, and parts of fault names.
   */
  public static void main(String[] arguments) throws Exception {
    int busy = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 0;
    int times = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 1;
    List<String> only =
        arguments.length > 2 ? List.of(arguments).subList(2, arguments.length) : List.of();
    Path folder = Files.createTempDirectory("faults");
    PrintStream out = System.out;
    out.println("logs and databases: " + folder);
    List<FaultLab.Result> results = new ArrayList<>();
    try (BusyLoops loops = new BusyLoops(busy);
        FaultLab lab = new FaultLab(folder, NAMES)) {
      out.println("hosts: " + lab.names() + ", busy loops: " + loops.count());
      lab.formed(300);
      for (Fault fault : all()) {
        String label = fault.name() + " for " + fault.seconds() + " s";
        if (only.isEmpty() || only.stream().anyMatch(label::contains)) {
          for (int i = 0; i < times; i++) {
            TimeUnit.SECONDS.sleep(REST_SECONDS);
            FaultLab.Result result = lab.hit(fault, PATIENCE);
            results.add(result);
            report("gossip", result.ours());
            report("serf", result.serf());
            out.println(row(result));
          }
        }
      }
    }
    out.println();
    out.println(HEAD);
    results.forEach(result -> out.println(row(result)));
    long worse = results.stream().filter(FaultTable::worse).count();
    out.println();
    out.println(
        worse == 0
            ? "No fault caused more false failures than in the Serf cluster."
            : "More false failures than in the Serf cluster in "
                + worse
                + " of "
                + results.size()
                + " runs.");
    System.exit(worse == 0 ? 0 : 1);
  }

  static final String HEAD =
      "| fault | detection: vertx-gossip | Serf | recovery: vertx-gossip | Serf | false failures: vertx-gossip | Serf"
          + " |\n"
          + "|---|---|---|---|---|---|---|";

  static List<Fault> all() {
    List<String> left = NAMES.subList(0, 4);
    List<String> right = NAMES.subList(4, 7);
    return List.of(
        Fault.killed(Set.of("c"), NAMES, 20),
        Fault.killed(right, NAMES, 30),
        Fault.partition(left, right, 45),
        Fault.partition(NAMES.subList(0, 6), Set.of("g"), 60),
        Fault.hearsNobody("c", NAMES, 60),
        Fault.heardByNobody("d", NAMES, 60),
        Fault.oneLink("a", "c", NAMES, 40),
        Fault.loss("b", 20, NAMES, 40),
        Fault.loss("b", 50, NAMES, 40),
        Fault.blocked("udp", "e", NAMES, 40),
        Fault.blocked("tcp", "e", NAMES, 40),
        Fault.paused(Set.of("f"), NAMES, 3),
        Fault.paused(Set.of("f"), NAMES, 20),
        Fault.paused(right, NAMES, 20),
        Fault.partition(left, right, 240),
        Fault.rejects("e", Set.of("a", "b"), true, NAMES, 40),
        Fault.rejects("e", left, true, NAMES, 40),
        Fault.rejects("e", left, false, NAMES, 40),
        Fault.rejectsAllAgain("c", NAMES, 2),
        Fault.fifthHang("b", NAMES, 15),
        Fault.churn("g", 40, NAMES, 30));
  }

  static String row(FaultLab.Result result) {
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %s | %s | %s | %s |",
        result.fault().name(),
        result.fault().noticed() ? seconds(result.ours().noticedMillis()) : "-",
        result.fault().noticed() ? seconds(result.serf().noticedMillis()) : "-",
        seconds(result.ours().backMillis()),
        seconds(result.serf().backMillis()),
        wrong(result.ours()),
        wrong(result.serf()));
  }

  private static void report(String system, FaultLab.Outcome outcome) {
    Samples.report(system, "detection", sample(outcome.noticedMillis()));
    Samples.report(system, "recovery", sample(outcome.backMillis()));
  }

  private static double sample(OptionalLong millis) {
    return millis.isEmpty() ? Samples.TIMEOUT : (double) millis.getAsLong();
  }

  /** Whether more healthy members were declared failed than in the Serf cluster. */
  static boolean worse(FaultLab.Result result) {
    return result.ours().wrongDeaths().size() > result.serf().wrongDeaths().size();
  }

  private static String wrong(FaultLab.Outcome outcome) {
    return outcome.wrongDeaths().isEmpty() ? "none" : String.join(", ", outcome.wrongDeaths());
  }

  private static String seconds(OptionalLong millis) {
    return millis.isEmpty()
        ? "not in time"
        : String.format(Locale.ROOT, "%.1f s", millis.getAsLong() / 1000.0);
  }
}
