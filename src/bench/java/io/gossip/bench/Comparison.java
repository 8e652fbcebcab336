package io.gossip.bench;

import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.WrongUsage;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** A subcommand of {@code src/bench/bench.sh} that measures systems in alternating rounds. */
public abstract class Comparison implements Callable<Integer> {
  /** The system that runs the jar of {@code --baseline}. */
  public static final String BASELINE = "baseline";

  /** What is measured in each trial. */
  public interface Measurement {
    void run(Trial trial) throws Exception;
  }

  /** One round of one system. */
  public final class Trial {
    public final String system;
    public final int round;

    private Trial(String system, int round) {
      this.system = system;
      this.round = round;
    }

    /** A file of this trial, such as a log. */
    public Path file(String name) {
      return directory().resolve(system + "-" + round + "-" + name);
    }

    /** The library, the benchmarks, and those jars of other products that the filter accepts. */
    public String classPath(Predicate<String> others) {
      List<String> all = Comparison.classPath();
      return Stream.concat(Stream.of(jar(system), all.get(1)), all.stream().skip(2).filter(others))
          .collect(Collectors.joining(File.pathSeparator));
    }

    public void add(String name, double sample) {
      progress(name + ": " + Numbers.digits(sample, 2));
      samples().add(system, name, sample);
    }

    void progress(String text) {
      Comparison.this.progress(system + " " + round + ": " + text);
    }

    void fail(Throwable cause) {
      failed = true;
      progress("FAILED: " + cause);
    }
  }

  @Option(
      names = "--systems",
      split = ",",
      paramLabel = "NAME",
      description = "The systems to measure.")
  private List<String> systems;

  @Option(names = "--rounds", description = "Rounds; each starts with another system.")
  private int rounds;

  @Option(
      names = "--baseline",
      paramLabel = "JAR",
      description = "Another gossip.jar to measure in the same run.")
  private Path baseline;

  private final List<String> known;
  private final long startNanos = System.nanoTime();
  private boolean failed;

  protected Comparison(int rounds, String... systems) {
    this.rounds = rounds;
    this.known = List.of(systems);
    this.systems = known;
  }

  /** Measures the selected systems, which are followed by the baseline if there is one. */
  protected abstract void measure(List<String> selected) throws Exception;

  @Override
  public final Integer call() throws Exception {
    Numbers.inRange("--rounds", rounds, 1, 100);
    if (!known.containsAll(systems)) {
      throw new WrongUsage("--systems must be among " + known + ", was " + systems);
    }
    if (baseline != null && !takesBaseline()) {
      throw new WrongUsage("this benchmark does not support --baseline");
    }
    measure(
        baseline == null ? systems : Stream.concat(systems.stream(), Stream.of(BASELINE)).toList());
    return failed ? 1 : 0;
  }

  protected boolean takesBaseline() {
    return true;
  }

  protected final int rounds() {
    return rounds;
  }

  /** A failed trial keeps its samples so far, and does not prevent the others. */
  protected final void run(List<String> selected, int times, Measurement measurement) {
    for (int round = 1; round <= times; round++) {
      for (String system : Turns.order(selected, round)) {
        Trial trial = new Trial(system, round);
        try {
          measurement.run(trial);
        } catch (Exception | AssertionError e) { // test fixtures report a timeout as the latter
          trial.fail(e);
        }
      }
    }
  }

  final void progress(String text) {
    System.err.println(
        Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s: " + text);
  }

  /** The {@code gossip.jar} that a system runs. */
  final String jar(String system) {
    return system.equals(BASELINE) ? baseline.toString() : classPath().get(0);
  }

  /** The script lists the library's jar first, and that of the benchmarks second. */
  private static List<String> classPath() {
    return List.of(System.getProperty("java.class.path").split(File.pathSeparator));
  }

  /** The empty directory that the script has created for this run. */
  static Path directory() {
    return Path.of(System.getenv(Samples.DIRECTORY_VARIABLE));
  }

  static Samples samples() {
    return new Samples(directory());
  }
}
