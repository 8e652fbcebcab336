package io.gossip.stack;

import static io.gossip.stack.StartRun.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.Manual;
import io.gossip.config.Logged;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Severity;
import io.gossip.stack.Setup.Backend;
import io.gossip.stack.Setup.Entry;
import io.gossip.stack.Start.OtherSeeds;
import io.gossip.stack.Start.PeerStore;
import io.gossip.stack.Start.Role;
import io.gossip.stack.Start.Situation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs every kind of start, so that a change of one rule shows each start that it affects. */
@LongSimulation
class StartTableTest {
  private static final Path FILE = Path.of("src/test/resources/starts.txt");

  /** The rows of each table follow a line that begins with this, and end at an empty line. */
  private static final String RULER = "-----";

  /** Times are rounded down to this, so that the table does not depend on the seed. */
  private static final long ROUNDING_MILLIS = 5_000;

  /** An only seed serves at once. Whether its cluster has found it before is a matter of chance. */
  private static final long FOUND_MILLIS = 2_000;

  private static final long SEED = Long.getLong("starts.seed", 1);

  private static final List<StartRun> RUNS = new ArrayList<>();
  private static final List<StartRun> IN_MEMORY = new ArrayList<>();
  private static final List<StartRun> ON_DISK = new ArrayList<>();

  @BeforeAll
  static void runAll() {
    for (Start start : Start.all()) {
      RUNS.add(run(start, Backend.NONE, Entry.MANAGER));
      if (start.store() == PeerStore.EMPTY) {
        IN_MEMORY.add(run(start, Backend.MEMORY, Entry.START));
      }
      // Otherwise, most voters would be absent for good, which is a recovery and not a start.
      if (start.store() == PeerStore.REMEMBERS
          && (start.seedsRun() || start.cluster() != Situation.REACHABLE)) {
        ON_DISK.add(run(start, Backend.DISK, Entry.START));
      }
    }
  }

  private static StartRun run(Start start, Backend backend, Entry entry) {
    List<StartRun> result = new ArrayList<>();
    Logged.during(() -> result.add(new StartRun(start, backend, entry, SEED)));
    return result.get(0);
  }

  @Test
  void everyStartEndsAsTheTableSays() throws IOException {
    Iterator<List<StartRun>> tables = List.of(RUNS, IN_MEMORY, ON_DISK).iterator();
    List<String> actual = new ArrayList<>();
    boolean inTable = false;
    for (String line : Files.readAllLines(FILE)) {
      inTable &= !line.isEmpty();
      if (!inTable) {
        actual.add(line);
      }
      if (line.startsWith(RULER)) {
        inTable = true;
        tables.next().forEach(run -> actual.add(row(run)));
      }
    }
    assertThat(tables).isExhausted();
    if (Boolean.getBoolean("starts.write")) {
      Files.writeString(FILE, String.join("\n", actual) + "\n");
    }
    List<String> expected = Files.readAllLines(FILE);
    assertThat(actual.stream().filter(row -> !expected.contains(row)))
        .as("rows that differ from %s; if they are right, run with -Dstarts.write", FILE)
        .isEmpty();
    assertThat(actual).isEqualTo(expected);
  }

  private static String row(StartRun run) {
    long tolerated = run.start.role() == Role.ONLY_SEED ? FOUND_MILLIS : 0;
    String apart = run.apartMillis > tolerated ? "yes" : "no";
    Stream<String> results =
        Stream.of(time(run.readyAt), time(run.servesAt), apart, summary(run.healthAtEnd));
    return "%-14s%-14s%-18s%-11s| %-8s%-8s%-7s%s"
        .formatted(Stream.concat(run.start.cells().stream(), results).toArray());
  }

  private static String time(long millis) {
    return millis == NEVER ? "never" : millis / ROUNDING_MILLIS * ROUNDING_MILLIS / 1_000 + " s";
  }

  private static String summary(Health health) {
    String status = health.status().name().toLowerCase(Locale.ROOT);
    return health.findings().isEmpty()
        ? status
        : health.findings().stream()
            .map(Finding::code)
            .distinct()
            .collect(Collectors.joining(", ", status + ": ", ""));
  }

  @Test
  void aMemberIsReadyWithinFiveSecondsOfMeetingAServingMember() {
    assertThat(RUNS)
        .filteredOn(run -> run.metAt != NEVER)
        .isNotEmpty()
        .allSatisfy(
            run ->
                assertThat(run.readyAt).as("%s", run.start).isLessThanOrEqualTo(run.metAt + 5_000));
  }

  @Test
  void aMemberThatServesAloneApartFromItsClusterHasAWarningUnlessItIsItsOnlySeed() {
    assertThat(RUNS)
        .filteredOn(run -> run.aloneAndApart && run.start.role() != Role.ONLY_SEED)
        .isNotEmpty()
        .allSatisfy(
            run ->
                assertThat(run.healthWhenDue.status())
                    .as("%s", run.start)
                    .isGreaterThanOrEqualTo(Severity.WARNING));
  }

  @Test
  void anExclusiveServiceWithSharedDataNeverServesApart() {
    assertThat(Stream.concat(IN_MEMORY.stream(), ON_DISK.stream()))
        .anyMatch(run -> run.servesAt != NEVER)
        .allSatisfy(run -> assertThat(run.apartMillis).as("%s", run.start).isZero());
  }

  @Test
  void theManualAgreesWithTheTable() throws IOException {
    Map<String, List<Start>> situations =
        Map.of(
            "It is its only seed",
            first(OtherSeeds.NONE, Role.ONLY_SEED),
            "It meets a serving member",
            List.of(
                new Start(
                    Role.NOT_A_SEED, PeerStore.NONE, OtherSeeds.MOSTLY_STALE, Situation.REACHABLE)),
            "Most seeds are stale, and all members are new",
            first(OtherSeeds.MOSTLY_STALE, Role.ONE_OF_SEEDS, Role.NOT_A_SEED),
            "It is a seed, and the others refuse connections",
            first(OtherSeeds.REFUSING, Role.ONE_OF_SEEDS),
            "It is a seed, and the others do not resolve",
            first(OtherSeeds.UNRESOLVED, Role.ONE_OF_SEEDS),
            "It is not a seed, and all seeds refuse connections",
            first(OtherSeeds.REFUSING, Role.NOT_A_SEED),
            "It is not a seed, and no seed resolves",
            first(OtherSeeds.UNRESOLVED, Role.NOT_A_SEED),
            "Another seed is silent or has no route",
            Stream.of(OtherSeeds.SILENT, OtherSeeds.NO_ROUTE)
                .flatMap(others -> first(others, Role.ONE_OF_SEEDS, Role.NOT_A_SEED).stream())
                .toList());
    List<String> rows =
        Files.readAllLines(Manual.ROOT.resolve("operate.adoc")).stream()
            .dropWhile(line -> !line.equals("[#ready]"))
            .dropWhile(line -> !line.isEmpty())
            .skip(1)
            .takeWhile(line -> !line.equals("|==="))
            // No start has that option. ReadinessTableTest checks these rows with real nodes.
            .filter(line -> !line.startsWith("|`expectNodes`"))
            .toList();
    List<String> simulated = new ArrayList<>();
    situations.forEach(
        (text, starts) -> starts.forEach(start -> simulated.add(manualRow(text, start))));
    assertThat(rows).hasSameElementsAs(simulated);
  }

  private static List<Start> first(OtherSeeds others, Role... roles) {
    return Stream.of(roles)
        .map(role -> new Start(role, PeerStore.NONE, others, Situation.NOT_STARTED))
        .toList();
  }

  private static String manualRow(String situation, Start start) {
    StartRun plain = RUNS.stream().filter(run -> run.start.equals(start)).findAny().orElseThrow();
    long manager = run(start, Backend.MEMORY, Entry.MANAGER).managerReadyAt;
    return "|%s |%s |%s".formatted(situation, inWords(plain.readyAt), inWords(manager));
  }

  private static String inWords(long millis) {
    return millis == NEVER ? "No" : millis < ROUNDING_MILLIS ? "At once" : "After " + time(millis);
  }
}
