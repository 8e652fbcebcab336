package io.gossip.services.jobs;

import static io.gossip.services.jobs.SimulatedJob.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Seeds;
import io.gossip.services.jobs.SimulatedJob.Execution;
import io.gossip.services.jobs.SimulatedJob.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks the guarantees under random faults, from what the application sees of its runs. */
class JobFaultsTest {
  private static final int SEEDS = 25;
  private static final long PERIOD = 20_000;
  private static final int MAX_CLOCK_OFFSET = 25_000;

  @Test
  void theGuaranteesHoldUnderRandomFaults() {
    long repetitions = 0;
    for (long seed : Seeds.stream(SEEDS).toArray()) {
      SimulatedJob job = new SimulatedJob(seed);
      try {
        new Scenario(job).run();
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
      repetitions += job.executions.size() - job.dueSeconds().stream().distinct().count();
    }
    if (Seeds.defaults()) {
      assertThat(repetitions).as("runs that the faults have interrupted").isGreaterThan(SEEDS);
    }
  }

  private static final class Scenario {
    private final SimulatedJob job;
    private final Random random;
    private final List<Member> members = new ArrayList<>();

    Scenario(SimulatedJob job) {
      this.job = job;
      this.random = job.random;
    }

    void run() {
      job.onStart = this::checkStart;
      members.add(job.lead(Schedule.every(PERIOD)));
      job.runFor(1_000);
      members.add(newMember());
      members.add(newMember());
      job.callFailures = 0.05;
      job.runMillis = () -> random.nextInt(random.nextInt(4) == 0 ? 50_000 : 3_000);
      job.outcome = () -> random.nextInt(6) == 0 ? new IllegalStateException() : null;
      for (int i = 0; i < 150; i++) {
        // Half of the faults hit the few milliseconds in which a run is being claimed.
        job.runFor(random.nextInt(30_000));
        if (random.nextBoolean()) {
          job.runFor(PERIOD - job.now % PERIOD + random.nextInt(60));
        }
        fault();
      }
      calmDown();
      checkThatNothingIsLost();
    }

    private Member newMember() {
      long offset = random.nextBoolean() ? 0 : random.nextInt(-MAX_CLOCK_OFFSET, MAX_CLOCK_OFFSET);
      return job.offer(Schedule.every(PERIOD), offset);
    }

    /** The election is as bad as it can be: any number of runners may be active. */
    private void fault() {
      int index = random.nextInt(members.size());
      Member member = members.get(index);
      switch (random.nextInt(9)) {
        case 0 -> {
          member.crash();
          members.set(index, newMember());
        }
        case 1 -> {
          member.runner.close();
          member.runner.deactivate(() -> stopped(member));
          members.set(index, newMember());
        }
        case 2 -> member.pause(random.nextInt(60_000));
        case 3 -> member.runner.deactivate(() -> {});
        case 4 -> {
          job.dataAvailable = false;
          job.after(random.nextInt(70_000), () -> job.dataAvailable = true);
        }
        default -> member.runner.activate();
      }
    }

    private void stopped(Member member) {
      assertThat(job.executions).noneMatch(each -> each.member == member && !each.ended);
      member.exit();
    }

    private void checkStart(Execution run) {
      assertThat(run.due % PERIOD).isZero();
      assertThat(job.now + MAX_CLOCK_OFFSET).as("the start of %s", run).isGreaterThan(run.due);
      if (run.member.expelled) {
        return; // Only the token protects against a member that has just lost its lock.
      }
      for (Execution earlier : job.executions) {
        boolean kept =
            earlier.token < run.token
                && (earlier.interrupted
                    ? earlier.due <= run.due
                    : earlier.ended && earlier.due < run.due);
        if (!kept) {
          throw new AssertionError(run + " overlaps, repeats or precedes " + earlier);
        }
      }
    }

    private void calmDown() {
      job.callFailures = 0;
      job.runMillis = () -> 100;
      job.outcome = () -> null;
      members.forEach(member -> member.runner.deactivate(() -> {}));
      Member leader = job.lead(Schedule.every(PERIOD));
      job.runFor(10 * PERIOD - job.now % PERIOD + 1_000);
      int before = job.executions.size();
      long first = (job.now - START) / PERIOD + 1;

      job.runFor(5 * PERIOD);

      assertThat(job.dueSeconds().subList(before, job.executions.size()))
          .isEqualTo(LongStream.range(first, first + 5).map(n -> n * 20).boxed().toList());
      assertThat(leader.problems(false)).isEmpty();
    }

    private void checkThatNothingIsLost() {
      List<Execution> ended = job.executions.stream().filter(each -> each.ended).toList();
      for (Execution run : job.executions) {
        assertThat(ended.stream().anyMatch(each -> each.due == run.due))
            .as("an end of %s", run)
            .isTrue();
      }
      // A repetition can be the first real run of a claim by a member whose clock was ahead.
      for (long time = START + PERIOD; time < job.now; time += PERIOD) {
        long due = time;
        assertThat(
                ended.stream()
                    .anyMatch(each -> each.due <= due && each.start + 2 * MAX_CLOCK_OFFSET >= due))
            .as("a run for or instead of %d", due - START)
            .isTrue();
      }
    }
  }
}
