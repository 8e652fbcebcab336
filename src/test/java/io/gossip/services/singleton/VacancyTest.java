package io.gossip.services.singleton;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.services.Scheduler;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.calls.CallSeries;
import io.gossip.sim.VirtualTime;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class VacancyTest implements Scheduler {
  private final VirtualTime time = new VirtualTime(0);
  private final CallSeries starts = new CallRecorder().series(CallKind.SINGLETON_START, "job");
  private boolean starting;
  private final Vacancy vacancy = new Vacancy(this, starts, () -> starting);

  @Override
  public long now() {
    return time.now();
  }

  @Override
  public Runnable after(long millis, Runnable action) {
    AtomicBoolean canceled = new AtomicBoolean();
    time.after(
        millis,
        () -> {
          if (!canceled.get()) {
            action.run();
          }
        });
    return () -> canceled.set(true);
  }

  private String reportAfter(long millis) {
    time.run(millis);
    return starts.failing(now()).map(failing -> failing.cause().text()).orElse("");
  }

  @Test
  void aFailedStartIsReportedThroughoutThePauseUntilAnyMemberRunsTheSingleton() {
    vacancy.update(true);
    vacancy.failed(now(), new IllegalStateException("schema is version 7"));
    assertEquals("", reportAfter(2_000));
    assertEquals("schema is version 7", reportAfter(2_000));
    assertEquals("schema is version 7", reportAfter(600_000));
    vacancy.update(false);
    assertEquals("", reportAfter(0));
    assertEquals("", reportAfter(600_000));
  }

  @Test
  void anElectionThatNeverEndsIsReported() {
    vacancy.update(true);
    assertEquals("", reportAfter(29_000));
    assertEquals("no candidate has been allowed to start it for 30 s", reportAfter(2_000));
  }

  @Test
  void aSlowStartIsNotReported() {
    starting = true;
    vacancy.update(true);
    assertEquals("", reportAfter(55_000));
  }
}
