package io.gossip.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.bus.SampleMembers;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthScheduleTest {
  private static final int CALM = HealthSchedule.CHECKS_WHILE_CALM;

  private final HealthSchedule schedule = new HealthSchedule();

  /** Returns the number of checks that evaluate. */
  private int check(int times, Object inputs, Severity result) {
    int evaluations = 0;
    for (int i = 0; i < times; i++) {
      if (schedule.due(inputs)) {
        schedule.evaluated(new Health(result, "", 1, 1, List.of()));
        evaluations++;
      }
    }
    return evaluations;
  }

  @ParameterizedTest
  @EnumSource(names = {"OK", "NOTICE"})
  void aLastingRoutineStateIsEvaluatedRarely(Severity status) {
    check(CALM, "same", status);

    assertThat(check(10 * CALM, "same", status)).isEqualTo(10);
  }

  @ParameterizedTest
  @EnumSource(names = {"WARNING", "CRITICAL"})
  void everyCheckEvaluatesDuringAProblemAndConfirmsItsEnd(Severity status) {
    assertThat(check(10 * CALM, "same", status)).isEqualTo(10 * CALM);
    assertThat(check(2, "same", Severity.OK)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, CALM - 1, CALM, 100 * CALM + 15})
  void aChangeIsEvaluatedAndConfirmedByTheNextTwoChecks(int calmChecks) {
    check(calmChecks, "before", Severity.OK);

    assertThat(check(2, "after", Severity.NOTICE)).isEqualTo(2);
  }

  @Test
  void anEvaluationThatFailsIsRepeated() {
    for (int i = 0; i < 2 * CALM; i++) {
      assertThat(schedule.due("same")).isTrue();
    }
  }

  @Test
  void aRuleThatWaitsAfterAChangeIsEvaluatedAsSoonAsItHolds() {
    List<Member> members =
        List.of(SampleMembers.self("a", 1), SampleMembers.plain("b", MemberState.ALIVE, 1));
    JsonObject stats = JsonObject.of("agreement", JsonObject.of("differing", JsonArray.of("b")));
    List<Long> reported = new ArrayList<>();

    for (long now = 0; now <= PeerFindings.SPREADING_MILLIS; now += HealthSchedule.CHECK_MILLIS) {
      if (schedule.due(stats)) {
        Health health =
            Health.of(
                new Observation(
                    now, members, stats, new JsonObject(), List.of(), Set.of(), 0, List.of()));
        schedule.evaluated(health);
        if (health.status() == Severity.WARNING) {
          reported.add(now);
        }
      }
    }

    assertThat(reported).containsExactly(PeerFindings.SPREADING_MILLIS);
  }

  @Test
  void noRuleCanReadAMeasurement() {
    JsonObject stats =
        JsonObject.of("counters", new JsonObject(), "gauges", new JsonObject(), "cutOff", true);

    assertThat(Observation.of(0, List.of(), stats).stats().fieldNames()).containsExactly("cutOff");
    assertThat(stats.fieldNames()).hasSize(3);
  }
}
