package io.gossip.services.jobs;

import static io.gossip.services.jobs.SimulatedJob.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Seeds;
import io.gossip.member.internal.Problem;
import io.gossip.services.jobs.SimulatedJob.Member;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobRunnerTest {
  private static final Schedule EVERY_20_S = Schedule.every(20_000);
  private static final long DAY = 86_400_000;

  private final SimulatedJob job = new SimulatedJob(Seeds.first());

  private static List<String> codes(Member member) {
    return member.problems(false).stream().map(Problem::code).toList();
  }

  private Member replace(Member old, Schedule schedule, long clockOffset) {
    Member next = job.offer(schedule, clockOffset);
    old.runner.close();
    old.runner.deactivate(next.runner::activate);
    return next;
  }

  @Test
  void deploymentsNeitherSkipNorRepeatADueTime() {
    job.runMillis = () -> 5_000;
    job.runFor(7_000);
    Member leader = job.lead(EVERY_20_S);
    for (int i = 0; i < 40; i++) {
      job.runFor(3_000);
      leader = replace(leader, EVERY_20_S, 0);
    }

    assertThat(job.dueSeconds()).containsExactly(20L, 40L, 60L, 80L, 100L, 120L);
    assertThat(job.executions).allMatch(run -> run.start >= run.due && run.start < run.due + 200);
  }

  @Test
  void aDueTimeBetweenTheFirstOfferAndItsElectionRuns() {
    Member member = job.offer(EVERY_20_S, 0);
    job.runFor(25_000);
    member.runner.activate();
    job.runFor(1_000);

    assertThat(job.dueSeconds()).containsExactly(20L);
  }

  @Test
  void aCrashedRunIsRepeatedWithAHigherToken() {
    job.runMillis = () -> 5_000;
    Member first = job.lead(EVERY_20_S);
    job.runFor(22_000);
    first.crash();
    job.lead(EVERY_20_S);
    job.runFor(20_000);

    assertThat(job.dueSeconds()).containsExactly(20L, 20L, 40L);
    assertThat(job.executions.get(1).token).isGreaterThan(job.executions.get(0).token);
  }

  @Test
  void aSuccessorWaitsForARunThatOutlastsItsSingleton() {
    job.runMillis = () -> 3_600_000;
    Member first = job.lead(Schedule.every(DAY));
    job.runFor(DAY + 1_000);
    first.runner.deactivate(() -> {});
    Member second = job.lead(Schedule.every(DAY));
    job.runFor(7_200_000);

    assertThat(job.executions).hasSize(1);
    assertThat(second.runner.status().known().last().run().member()).isEqualTo(first.name);
    assertThat(job.log).isEmpty();
  }

  @Test
  void aMemberThatHasLostItsLockDoesNotRepeatItsSuccessorsRun() {
    job.runMillis = () -> 15_000;
    Member first = job.lead(EVERY_20_S);
    job.onGrant =
        _ -> {
          job.onGrant = _ -> {};
          first.pause(5_000);
          job.lead(EVERY_20_S);
        };
    job.runFor(39_000);

    assertThat(job.executions).singleElement().matches(run -> run.member != first);
  }

  @Test
  void oneLateRunReplacesThoseOfAnOutage() {
    Member first = job.lead(EVERY_20_S);
    job.runFor(25_000);
    first.crash();
    job.runFor(1_000_000);
    Member second = job.lead(EVERY_20_S);
    job.runFor(30);
    assertThat(second.runner.status().known()).isNotNull();
    assertThat(codes(second)).as("just after the start").isEmpty();
    job.runFor(20_000);

    assertThat(job.dueSeconds()).containsExactly(20L, 40L, 1_040L);
  }

  @Test
  void withoutDataTheJobIsOverdueUntilItsLateRun() {
    Member leader = job.lead(EVERY_20_S);
    Member standby = job.offer(EVERY_20_S, 0);
    job.runFor(35_000);
    job.dataAvailable = false;
    job.runFor(60_000);
    assertThat(codes(leader)).isEmpty();
    job.runFor(10_000);

    assertThat(codes(leader)).containsExactly("job-overdue");
    assertThat(standby.problems(false)).isEmpty();
    assertThat(standby.problems(true)).extracting(Problem::code).containsExactly("job-overdue");
    assertThat(job.log).singleElement().asString().contains("waits for shared data");

    job.dataAvailable = true;
    job.runFor(10_000);
    assertThat(job.dueSeconds()).containsExactly(20L, 40L);
    assertThat(codes(leader)).isEmpty();
  }

  @Test
  void aRunThatEndsDuringAnOutageIsNotRepeated() {
    job.runMillis = () -> 5_000;
    job.lead(EVERY_20_S);
    job.lead(EVERY_20_S);
    job.runFor(22_000);
    job.dataAvailable = false;
    job.runFor(8_000);
    job.dataAvailable = true;
    job.runFor(9_000);

    assertThat(job.dueSeconds()).containsExactly(20L);
  }

  @Test
  void aFailureIsReportedThroughADeploymentUntilARunSucceeds() {
    job.outcome = () -> new IllegalStateException("row of ada@example.com");
    Member first = job.lead(EVERY_20_S);
    job.runFor(25_000);
    Member second = replace(first, EVERY_20_S, 0);
    job.runFor(1_000);

    assertThat(first.problems(false)).isEmpty();
    assertThat(second.problems(false))
        .extracting(Problem::text)
        .containsExactly(
            "The run due at 2024-10-04T00:00:20Z failed on m0: java.lang.IllegalStateException");

    job.outcome = () -> null;
    job.runFor(20_000);
    assertThat(job.dueSeconds()).containsExactly(20L, 40L);
    assertThat(codes(second)).isEmpty();
  }

  @Test
  void aRunThatFailsDuringAStopIsRepeated() {
    job.runMillis = () -> 2_000;
    job.outcome = () -> job.executions.size() == 1 ? new IllegalStateException("closed") : null;
    Member first = job.lead(EVERY_20_S);
    job.runFor(21_000);
    Member second = replace(first, EVERY_20_S, 0);
    job.runFor(10_000);

    assertThat(job.dueSeconds()).containsExactly(20L, 20L);
    assertThat(codes(second)).isEmpty();
  }

  @Test
  void aRunThatNeverEndsIsOverdueUntilItsMemberStops() {
    job.runMillis = () -> job.executions.size() == 1 ? 1_000 * DAY : 100;
    Member first = job.lead(EVERY_20_S);
    job.runFor(101_000);

    assertThat(job.dueSeconds()).containsExactly(20L);
    assertThat(first.problems(false).getFirst().advice()).contains("restart m0");

    first.runner.abandon();
    Member second = job.lead(EVERY_20_S);
    job.runFor(20_000);
    assertThat(job.dueSeconds()).containsExactly(20L, 20L, 40L, 120L);
    assertThat(codes(second)).isEmpty();
  }

  @Test
  void aChangedPeriodAppliesAtOnce() {
    Member first = job.lead(EVERY_20_S);
    job.runFor(25_000);
    Member second = replace(first, Schedule.every(DAY), 0);
    job.runFor(200_000);
    assertThat(codes(second)).isEmpty();

    replace(second, Schedule.every(60_000), 0);
    job.runFor(20_000);
    assertThat(job.dueSeconds()).containsExactly(20L, 60L, 240L);
  }

  @Test
  void aSlowClockRepeatsNoDueTime() {
    Member first = job.lead(EVERY_20_S);
    job.runFor(45_000);
    Member slow = replace(first, EVERY_20_S, -30_000);
    job.runFor(1_000);
    assertThat(codes(slow)).isEmpty();
    job.runFor(50_000);

    assertThat(job.dueSeconds()).containsExactly(20L, 40L, 60L);
  }

  @Test
  void aRecordFromAFastClockIsReported() {
    Member first = job.lead(EVERY_20_S);
    job.runFor(1_000);
    Member fast = replace(first, EVERY_20_S, DAY);
    job.runFor(1_000);
    Member right = replace(fast, EVERY_20_S, 0);
    job.runFor(1_000);

    assertThat(right.problems(false))
        .singleElement()
        .matches(problem -> problem.text().contains("until 2024-10-05T00:00:01"));
  }

  @Test
  void aRelativeFunctionDoesNotDriftAndNullEndsTheRuns() {
    Instant last = Instant.ofEpochMilli(START + 21_000);
    Member member = job.lead(Schedule.of(time -> time.isBefore(last) ? time.plusSeconds(7) : null));
    job.runFor(DAY);

    assertThat(job.executions)
        .extracting(run -> run.due - START)
        .containsExactly(7_000L, 14_000L, 21_000L);
    assertThat(codes(member)).isEmpty();
  }

  @Test
  void aDueTimeBetweenTwoMillisecondsRunsOnce() {
    Instant once = Instant.ofEpochMilli(START + 5_000).plusNanos(1);
    Member member = job.lead(Schedule.of(time -> time.isBefore(once) ? once : Instant.MAX));
    job.runFor(DAY);

    assertThat(job.executions).extracting(run -> run.due - START).containsExactly(5_001L);
    assertThat(codes(member)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, no such day", "false, next must return a time after"})
  void aBrokenFunctionIsReportedAndAskedAgain(boolean throwing, String message) {
    AtomicBoolean broken = new AtomicBoolean();
    AtomicInteger calls = new AtomicInteger();
    Member member =
        job.lead(
            Schedule.of(
                time -> {
                  calls.incrementAndGet();
                  if (broken.get() && throwing) {
                    throw new AssertionError("no such day");
                  }
                  return broken.get() ? time : time.plusSeconds(20);
                }));
    job.runFor(1_000);
    broken.set(true);
    job.runFor(200_000);

    assertThat(job.dueSeconds()).containsExactly(20L);
    assertThat(codes(member)).containsExactly("job-schedule");
    assertThat(member.problems(false).getFirst().text()).contains(message);
    assertThat(calls).hasValueLessThan(40);

    broken.set(false);
    job.runFor(10_000);
    assertThat(job.dueSeconds()).containsExactly(20L, 40L);
    assertThat(codes(member)).isEmpty();
  }

  @Test
  void aRecordOfAnotherFormatIsReportedAndKept() {
    job.stored = "format=2\n";
    Member member = job.lead(EVERY_20_S);
    job.runFor(100_000);

    assertThat(job.stored).isEqualTo("format=2\n");
    assertThat(job.executions).isEmpty();
    assertThat(member.problems(false).getFirst().text()).endsWith("format must be 1, was 2");
  }

  @Test
  void aLostRecordRepeatsNoDueTime() {
    job.lead(EVERY_20_S);
    job.runFor(45_000);
    job.stored = null;
    job.runFor(40_000);

    assertThat(job.dueSeconds()).containsExactly(20L, 40L, 80L);
  }

  @Test
  void theStoredFormatIsFixedAndBounded() {
    String text =
        """
        format=1
        covered=40
        next=60
        running.due=40
        running.start=41
        running.token=8
        running.member=b
        last.due=20
        last.start=21
        last.token=7
        last.member=a
        last.end=22
        last.error=x=1?y
        """;
    var last = new JobRecord.Ended(new JobRecord.Run(20, 21, 7, "a"), 22, "x=1\ny");
    var record = new JobRecord(40, 60, new JobRecord.Run(40, 41, 8, "b"), last);

    assertThat(record.encode()).isEqualTo(text);
    assertThat(JobRecord.decode(text + "added=later\n")).isEqualTo(record);

    var run = new JobRecord.Run(0, 0, 0, "😀".repeat(5_000));
    var large = new JobRecord(0, 0, run, new JobRecord.Ended(run, 0, "e".repeat(5_000)));
    assertThat(large.encode()).hasSizeLessThan(1_200);
    assertThat(JobRecord.decode(large.encode())).isEqualTo(large);
  }
}
