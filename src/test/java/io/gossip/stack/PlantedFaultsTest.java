package io.gossip.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.Consensus;
import io.gossip.stack.Setup.Backend;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shows that the oracles can fail. Each test changes or moves one line of the product, compiles it,
 * and runs drawn seeds on the result until one reports the expected rule.
 */
@LongSimulation
class PlantedFaultsTest {
  private static final int MAX_RUNS = 100;

  @TempDir Path directory;

  @Test
  void removedAutomaticRecovery() throws Exception {
    plant(
        "shareddata/raft/rules/GroupRules",
        "(automatic(known) && (voters.ended() || voters.overdue()))",
        "false");
    assertReports(
        Rule.DATA_SERVED,
        42,
        run -> run.selfHealing && run.setup.backend() == Backend.MEMORY && run.setup.namesReturn());
  }

  @Test
  void aWriteAcknowledgedByTooFewCopies() throws Exception {
    plant(
        "shareddata/raft/leader/Membership",
        "odd(Math.min(maxVoters, staying.size() + away))",
        "1");
    plant(
        "shareddata/raft/Bootstrap",
        "Membership.odd(Math.min(settings.voters(), eligible.size()))",
        "1");
    // Learners have nearly every write too, so drawn accidents rarely hit the only copy.
    assertReports(Scenario.HOST_IS_CUT_OFF_AND_THEN_LOST);
  }

  @Test
  void aRepeatedBatchThatRunsAgain() throws Exception {
    plant("services/keyed/Channel", "number > receivedBatches", "true");
    assertReports(Rule.AT_MOST_ONCE, 2, run -> run.setup.servers() > 1);
  }

  /** The callers notice nothing, so only the assertion in the product can report it. */
  @Test
  void aMailboxTotalThatLeaks() throws Exception {
    plant("services/keyed/Mailboxes", "bytes -= sizeOf(delivery);", "");
    assertReports(Rule.NO_EXCEPTION, 1, run -> true);
  }

  @Test
  void anAssertionThatFailsInTheHandlerOfAFuture() throws Exception {
    plant("services/keyed/Channel", "assert unacknowledged != null;", "assert number() < 50;");
    assertReports(Rule.NO_EXCEPTION, 1, run -> run.setup.servers() > 1);
  }

  @Test
  void tokensThatStartAgainAfterADataLoss() throws Exception {
    plant("services/keyed/StoredRoster", "Roster(lock.token(),", "Roster(token + 1,");
    assertReports(
        Rule.TOKENS_RISE,
        99,
        run -> run.setup.backend() == Backend.MEMORY && run.setup.exclusive());
  }

  @Test
  void aKeyThatIsLoadedWithoutAHandover() throws Exception {
    plant("services/keyed/Handover", "peer.participates() && !peer.cleared)", "false)");
    assertReports(Rule.ONE_INSTANCE, 2, run -> run.selfHealing && run.setup.servers() > 1);
  }

  @Test
  void aMissedSuspicionThatCountsAsACrash() throws Exception {
    plant(
        "services/keyed/KeyedMembership",
        "evidence().refused()",
        "evidence().accusation().isEmpty()");
    assertReports(Scenario.MISSED_SUSPICION);
  }

  @Test
  void aJoinThatTrustsStoredFailures() throws Exception {
    plant("core/protocol/sync/DisputedMembers", "!names.isEmpty()", "false");
    plantNoRepairAfterAnOutage();
    assertReports(Scenario.RESTART_WITH_THE_FAILURES_OF_A_PARTITION);
  }

  @Test
  void instancesThatOutliveAMerge() throws Exception {
    plant("services/keyed/Fencing", "!read.succeeds(roster)", "false");
    assertReports(Scenario.GROUP_WITH_HIGHER_TOKENS_IS_MERGED);
  }

  @Test
  void aJoinThatTrustsAnotherNewPeer() throws Exception {
    plant("core/peer/StateCatchUp", "!widen(now, from, out)", "true");
    assertReports(Scenario.PODS_START_TOGETHER_ON_A_LOSSY_NETWORK);
  }

  @Test
  void raftThatStartsBeforeTheJoin() throws Exception {
    plant("shareddata/replicated/RaftHost", "unused || !started", "unused");
    assertReports(Scenario.RAFT_IS_INSPECTED_DURING_THE_JOIN);
  }

  @Test
  void savesThatWaitForSilentClients() throws Exception {
    plant("services/keyed/Takeovers", "wait.lacksAnswers(now)", "wait.delaysTakeovers()");
    assertReports(Scenario.CLIENTS_GO_SILENT);
  }

  @Test
  void aStopThatWaitsBeyondItsGracePeriod() throws Exception {
    plant(
        "services/keyed/Takeovers",
        "stoppingSince > now - STOP_MILLIS &&",
        "stoppingSince != NEVER ||");
    assertReports(Scenario.STOP_IN_A_CUT);
  }

  @Test
  void oneQueueForAllTimers() throws Exception {
    plant(
        "services/keyed/Timers",
        "LastRun lastRun) {}",
        "LastRun lastRun) { Kind { code = \"\"; lastRun = null; } }");
    assertReports(Scenario.SLOW_TIMERS);
  }

  @Test
  void aMandateThatNeverLapses() throws Exception {
    plant("services/singleton/Election", "LEASE_MILLIS = 3_000", "LEASE_MILLIS = 3_000_000");
    assertReports(Rule.ONE_INSTANCE, 10, run -> run.setup.raft() && run.setup.servers() >= 3);
  }

  @Test
  void healthThatIgnoresFailingCalls() throws Exception {
    plant("services/calls/CallSeries", "FAILING_MILLIS = 3_000", "FAILING_MILLIS = 3_000_000");
    assertReports(Rule.HEALTH_SHOWS_DATA, 39, run -> run.setup.backend() == Backend.DATABASE);
  }

  @Test
  void healthThatReportsFailingCallsLate() throws Exception {
    plant("services/calls/CallSeries", "FAILING_MILLIS = 3_000", "FAILING_MILLIS = 12_000");
    assertReports(Rule.HEALTH_SHOWS_DATA, 39, run -> run.setup.backend() == Backend.DATABASE);
  }

  @Test
  void anOutageThatIsOnlyAWarning() throws Exception {
    plant("services/calls/CallSeries", "failedAt - succeededAt >= FAILING_MILLIS", "false");
    assertReports(Rule.HEALTH_SHOWS_OUTAGE, 39, run -> run.setup.backend() == Backend.DATABASE);
  }

  @Test
  void anIncrementThatIsNotAtomic() throws Exception {
    plant(
        "shareddata/replicated/RaftCounter",
        "agreement.ask(Operation.add(name, value)).map(Outcome::number)",
        "get().compose(old -> compareAndSet(old, old + value).map(old + value))");
    assertReports(Rule.COUNTS_UNIQUE, 10, run -> run.setup.raft());
  }

  @Test
  void aHandoverThatMissesItsEnd() throws Exception {
    plant(
        "shareddata/raft/Handover",
        "view == null || action == Simple.CLOSE",
        "view == null || lastNode");
    assertReports(Rule.HANDOVER_ENDS, 10, run -> run.setup.backend() == Backend.MEMORY);
  }

  @Test
  void callsThatTakeNoDetour() throws Exception {
    plant(
        "shareddata/raft/message/Routes",
        "send(node, expect(node, PING_MILLIS),",
        "send(node, DIRECT,");
    assertReports(
        Rule.FAULT_TOLERATED,
        58,
        run -> run.selfHealing && run.setup.raft() && run.setup.servers() >= 3);
  }

  @Test
  void healthThatIgnoresKeyedServicesAndSingletons() throws Exception {
    plant("monitoring/Monitoring", "CallProblems.of(calls, member, now())", "List.of()");
    assertReports(Rule.HEALTH_SHOWS_SERVICES, 103, run -> run.setup.backend() == Backend.NONE);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "FIRST_LOOKUP_OF_A_SERVER_FAILS",
        "NETWORK_COMES_UP_JUST_BEFORE_THE_WAIT_ENDS",
        "NODE_IS_KILLED_BEFORE_ITS_NETWORK_COMES_UP"
      })
  void silentSeedsThatCountAsAbsent(Scenario scenario) throws Exception {
    plant("services/SeedSearch", "!reason.isEmpty()", "false");
    assertReports(scenario);
  }

  @Test
  void failuresThatOutliveAReturn() throws Exception {
    plant("services/calls/CallSeries", "latestFailedStart < outdatedBefore", "false");
    plant("node/stats/CatchUpRule", "began <= absentSince(member)", "true");
    assertReports(Scenario.EACH_NODE_RETURNS_FROM_A_CUT);
  }

  @Test
  void aHealthyMemberThatClaimsToHaveBeenCutOff() throws Exception {
    plant(
        "node/stats/CatchUpRule",
        "standing.contact();",
        "begin(new Return(OwnAbsence.Kind.CUT_OFF, absence));");
    assertReports(Scenario.EACH_NODE_RETURNS_FROM_A_CUT);
  }

  @Test
  void aMinorityThatCreatesARaftGroup() throws Exception {
    plant("shareddata/raft/Bootstrap", "minority().isPresent()", "false");
    assertReports(Scenario.FIRST_LOOKUP_OF_A_NODE_FAILS);
  }

  @Test
  void aSearchThatEndsAtTheFirstMember() throws Exception {
    plant(
        "core/protocol/sync/ClusterSearch",
        "self.waitOver() || !joined() || previous.foundAgain()",
        "true");
    assertReports(Scenario.TWO_NEW_SERVERS_REACH_ONLY_EACH_OTHER);
  }

  @Test
  void expectNodesThatDisablesTheWait() throws Exception {
    plant(
        "integration/cluster/GossipClusterOptions",
        "return takeoverDelayMillis;",
        "return expectNodes == null ? takeoverDelayMillis : 0;");
    assertReports(Scenario.TWO_NEW_NODES_MEET_EXPECT_NODES);
  }

  @Test
  void aLoneSeedThatCountsAsAnotherCluster() throws Exception {
    plant("core/protocol/sync/PreviousCluster", ">= 2", ">= 1");
    assertReports(Scenario.SEEDS_ARE_REPLACED);
  }

  @Test
  void aWaitForSeedsThatRefuse() throws Exception {
    plant("core/protocol/sync/SeedOutcomes", "why == StreamFailure.REFUSED", "false");
    assertReports(Scenario.ONLY_SEED_REFUSES);
  }

  @Test
  void aMajorityThatDropsUnnamedKeys() throws Exception {
    plant("services/keyed/KeyedEndpoint", " && takeovers.wasAbsent(now)", "");
    assertReports(Scenario.STOP_IN_A_LONG_CUT);
  }

  @Test
  void aReturnWithoutACatchUp() throws Exception {
    plant("core/peer/SharedState", "catchUp.changed(now, change);", "");
    plantNoRepairAfterAnOutage();
    assertReports(Scenario.SINGLETON_RETURNS_FROM_A_CUT);
  }

  @Test
  void aSeedThatIsFoundOnlyAfterTheBackoff() throws Exception {
    plant("core/protocol/dispatch/Rules", "rejoiner.pingSeeds(out);", "");
    assertReports(Scenario.ONLY_SEED_RESTARTS);
  }

  @Test
  void keysThatAreReleasedBeforeRequestsAreAnswered() throws Exception {
    moveShutdownStep("keyed::drain", "this::awaitRequestsInProgress");
    assertReports(Scenario.LAST_SERVER_STOPS_DURING_A_REQUEST);
  }

  @Test
  void ownRequestsThatAreAwaitedBeforeSingletonsStop() throws Exception {
    moveShutdownStep("keyed::awaitRequests", "this::beginToStopSingletons");
    assertReports(Scenario.SINGLETON_CALLS_A_KEY_IN_ITS_STOP);
  }

  @Test
  void aLeaveBeforeTheKeysAreReleased() throws Exception {
    moveShutdownStep("this::announce", "keyed::drain");
    assertReports(Scenario.STOP_WITH_A_SLOW_STORE);
  }

  @Test
  void aLeaveBeforeTheSharedDataIsHandedOver() throws Exception {
    moveShutdownStep("this::announce", "peer.handOverSharedData");
    assertReports(Scenario.ALL_NODES_BUT_A_NEW_ONE_STOP);
  }

  @Test
  void aSlowLoginThatUndoesALogout() throws Exception {
    plant("shareddata/sessions/SessionSave", "moved ? values : change.after()", "values");
    assertReports(Rule.LOGOUT_HOLDS, 1, run -> run.setup.clustered());
  }

  @Test
  void aHostThatConfirmsALockWithoutAsking() throws Exception {
    plant("assembly/ServiceData", "compose(FencedLock::held)", "map(true)");
    assertReports(Rule.ONE_INSTANCE, 1, run -> run.setup.raft());
  }

  @Test
  void aViewThatDropsMemberEvents() throws Exception {
    plant("assembly/ServiceView", "follower -> follower.changed(event)", "_ -> {}");
    assertReports(Rule.ONE_INSTANCE, 1, run -> !run.setup.clustered());
  }

  @Test
  void aJobWhoseRunEndsBeforeItsWork() throws Exception {
    plant(
        "assembly/LocalJob",
        "ended) -> {",
        "early) -> { host.later(() -> early.accept(null));"
            + " java.util.function.Consumer<Throwable> ended = _ -> {};");
    assertReports(Rule.ONE_INSTANCE, 1, run -> run.setup.clustered());
  }

  @Test
  void aJobThatSkipsAnUnfinishedRun() throws Exception {
    plant("services/jobs/JobRunner", "Run unfinished = job.running();", "Run unfinished = null;");
    assertReports(Rule.JOB_REPEATED, 1, run -> run.setup.clustered());
  }

  /** Moves one line of {@code Shutdown.run} in front of another. */
  private void moveShutdownStep(String moved, String before) throws IOException {
    Path source = sourceOf("assembly/shutdown/Shutdown");
    List<String> lines = new ArrayList<>(Files.readAllLines(source));
    String step = lines.remove(indexOfStep(lines, moved));
    lines.add(indexOfStep(lines, before), step);
    compile(source, String.join("\n", lines));
  }

  private static int indexOfStep(List<String> lines, String action) {
    return IntStream.range(0, lines.size())
        .filter(i -> lines.get(i).contains("step(") && lines.get(i).contains(action))
        .findFirst()
        .orElseThrow(() -> new AssertionError("Shutdown no longer has the step " + action));
  }

  private void plant(String type, String original, String replacement) throws IOException {
    Path source = sourceOf(type);
    String text = Files.readString(source);
    assertTrue(text.contains(original), source + " no longer contains " + original);
    compile(source, text.replace(original, replacement));
  }

  /** That repair hides the faults of a returning member. */
  private void plantNoRepairAfterAnOutage() throws IOException {
    String update = "void update(long now, Door out) {";
    plant("core/peer/MissedWrites", update, update + "if (true) return;");
  }

  private static Path sourceOf(String type) {
    return Path.of("src/main/java/io/gossip", type + ".java");
  }

  private void compile(Path source, String changedText) throws IOException {
    Path changed = directory.resolve(source.getFileName());
    Files.writeString(changed, changedText);
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", directory.toString(), changed.toString());
    assertEquals(0, status, "the planted fault must compile");
  }

  /**
   * Runs the seeds that can show the fault.
   *
   * @param first a seed that has shown it, which only saves time
   */
  private void assertReports(Rule rule, long first, Predicate<StackRun> suitable) throws Exception {
    assertReports(
        rule,
        new Failures(""),
        LongStream.iterate(first, seed -> seed + 1)
            .filter(seed -> suitable.test(StackRun.of(seed)))
            .limit(MAX_RUNS));
  }

  private void assertReports(Scenario scenario) throws Exception {
    assertReports(scenario.rule, new Failures(scenario.name()), LongStream.range(0, MAX_RUNS));
  }

  private void assertReports(Rule rule, Failures original, LongStream seeds) throws Exception {
    try (URLClassLoader loader = new ChangedProduct(directory)) {
      @SuppressWarnings("unchecked")
      LongFunction<List<String>> changed =
          (LongFunction<List<String>>)
              loader
                  .loadClass(original.getClass().getName())
                  .getConstructor(String.class)
                  .newInstance(original.scenario);
      OptionalLong found = seeds.filter(seed -> names(changed.apply(seed), rule)).findFirst();
      assertTrue(found.isPresent(), "no seed reports " + rule);
      System.out.println("Seed " + found.getAsLong() + " reports " + rule);
      assertFalse(
          names(original.apply(found.getAsLong()), rule),
          "the seed fails without the planted fault too");
    }
  }

  private static boolean names(List<String> failures, Rule rule) {
    return failures.stream().anyMatch(failure -> failure.startsWith(rule + ":"));
  }

  /**
   * Runs a seed. It uses only types of the JDK, so another class loader can call it.
   *
   * @param scenario the name of a {@link Scenario}; empty for drawn accidents
   */
  public record Failures(String scenario) implements LongFunction<List<String>> {
    @Override
    public List<String> apply(long seed) {
      StackRun run =
          scenario.isEmpty() ? StackRun.of(seed).play() : Scenario.valueOf(scenario).play(seed);
      return run.journal.failures();
    }
  }

  /** Loads the project's classes again, and prefers those in a directory. */
  private static final class ChangedProduct extends URLClassLoader {
    ChangedProduct(Path changes) throws IOException {
      super(
          new URL[] {changes.toUri().toURL(), home(Consensus.class), home(StackRun.class)},
          StackRun.class.getClassLoader());
    }

    private static URL home(Class<?> type) {
      return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith("io.gossip.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
