package io.gossip.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.Bytes;
import io.gossip.member.Problem;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnProblemsTest {
  private final List<Bytes> published = new ArrayList<>();
  private final OwnProblems problems =
      new OwnProblems(value -> Future.succeededFuture(published.add(value)));

  @Test
  void aProblemWithoutAStartDatesFromItsFirstCheck() {
    problems.update(List.of(problem(false, "slow")), 1_000);
    problems.update(List.of(problem(false, "slow")), 2_000);
    assertThat(problems.current()).extracting(Problem::since).containsExactly(1_000L);
  }

  @Test
  void aNewTextWaitsTenSecondsAndANewSeverityDoesNot() {
    problems.update(List.of(problem(false, "slow")), 1_000);
    problems.update(List.of(problem(false, "slower")), 10_999);
    assertThat(published).hasSize(1);
    problems.update(List.of(problem(false, "slower")), 11_000);
    assertThat(published).hasSize(2);
    problems.update(List.of(problem(true, "slower")), 11_001);
    assertThat(published).hasSize(3);
  }

  @Test
  void twoReportsOfEqualSeverityKeepTheFirstText() {
    problems.update(List.of(problem(true, "first"), problem(true, "second")), 1_000);
    assertThat(problems.current()).extracting(Problem::text).containsExactly("first");
  }

  private static Problem problem(boolean critical, String text) {
    return new Problem("keyed-loads", "carts", critical, "Title", text, "", List.of("a"), 0);
  }
}
