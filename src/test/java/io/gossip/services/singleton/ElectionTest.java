package io.gossip.services.singleton;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.internal.SingletonMarker;
import io.gossip.services.Answer;
import io.gossip.services.ServiceHost;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long a mandate lasts when the answers of the mandate service are late. */
class ElectionTest {
  private static final Optional<Grant> FIRST = Optional.of(new Grant(true, 7));

  private record Timer(long due, Runnable task) {}

  private final List<Timer> timers = new ArrayList<>();
  private final List<Consumer<Answer>> requests = new ArrayList<>();
  private final List<Optional<Grant>> changes = new ArrayList<>();
  private final Election election =
      new Election(host(), SingletonMarker.JSON, "cron", true, changes::add);
  private long now;

  /** An election with consensus needs only the clock and the mandate service of its host. */
  @SuppressWarnings("unchecked")
  private ServiceHost host() {
    return (ServiceHost)
        Proxy.newProxyInstance(
            ServiceHost.class.getClassLoader(),
            new Class<?>[] {ServiceHost.class},
            (host, method, arguments) ->
                switch (method.getName()) {
                  case "random" -> 1L;
                  case "now" -> now;
                  case "later" -> after(0, (Runnable) arguments[0]);
                  case "after" -> after((Long) arguments[0], (Runnable) arguments[1]);
                  case "ask" -> requests.add((Consumer<Answer>) arguments[3]);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private Runnable after(long millis, Runnable task) {
    Timer timer = new Timer(now + millis, task);
    timers.add(timer);
    return () -> timers.remove(timer);
  }

  private void runUntil(long time) {
    timers.sort(Comparator.comparingLong(Timer::due));
    while (!timers.isEmpty() && timers.get(0).due <= time) {
      Timer next = timers.remove(0);
      now = next.due;
      next.task.run();
    }
    now = time;
  }

  private void answerAt(long time, long fence) {
    runUntil(time);
    requests.remove(0).accept(Answer.granted(fence));
  }

  /** Grants the mandate at time 0. Its renewal is requested at 1,000. */
  @BeforeEach
  void lead() {
    election.start();
    answerAt(0, 7);
  }

  @Test
  void aLateRenewalExtendsTheLeaseFromItsRequest() {
    answerAt(2_500, 7);
    runUntil(3_999);
    assertEquals(List.of(FIRST), changes);
    assertEquals(FIRST, election.grant());
    runUntil(4_000);
    assertEquals(List.of(FIRST, Optional.empty()), changes);
  }

  @Test
  void aRenewalAfterTheLeaseDoesNotRestoreTheMandate() {
    answerAt(3_500, 7);
    assertEquals(List.of(FIRST, Optional.empty()), changes);
  }

  @Test
  void aLateAnswerStartsNoNewMandate() {
    answerAt(2_500, 8);
    assertEquals(List.of(FIRST, Optional.empty()), changes);
  }

  @Test
  void theMandateEndsWithItsLeaseWhileTimersDoNotRun() {
    now = 3_000;
    assertEquals(Optional.empty(), election.grant());
  }

  @Test
  void aLongWaitForTheLockDoesNotShortenTheLease() {
    requests.clear();
    changes.clear();
    timers.clear();
    new Election(host(), SingletonMarker.JSON, "cron", true, changes::add).start();
    answerAt(2_900, 8);
    answerAt(2_901, 8);
    runUntil(5_900);
    assertEquals(List.of(Optional.of(new Grant(true, 8))), changes);
  }

  /** As when the database that keeps the locks is down. */
  @Test
  void anImmediateRefusalIsRetriedAfterAPause() {
    runUntil(1_000);
    requests.removeFirst().accept(Answer.REFUSED);
    runUntil(1_499);
    assertEquals(0, requests.size());
    runUntil(1_500);
    assertEquals(1, requests.size());
  }
}
