package io.gossip.bus.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.monitoring.Monitoring;
import io.gossip.services.MinorityWait;
import io.gossip.services.Standing;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Services do not go on alone while their peer waits for its name. */
class AwaitedNameTest {
  private static final long DELAY_MILLIS = 30_000;

  private long now;
  private final Monitoring monitoring = new Monitoring(() -> now);
  private final MinorityWait wait = new MinorityWait(DELAY_MILLIS, monitoring::seedSearch);

  @Test
  void aServiceWithoutATakeoverDelayWaitsToo() {
    MinorityWait none = new MinorityWait(0, monitoring::seedSearch);
    monitoring.beginSeedSearch().accept("joining");
    monitoring.awaitName("the name is in use");
    assertEquals(Standing.SEEKING, none.standing(now));
    monitoring.awaitName("");
    assertEquals(Standing.ALONE, none.standing(now));
  }

  @Test
  void theTakeoverDelayBeginsWhenTheWaitEnds() {
    Consumer<String> search = monitoring.beginSeedSearch();
    search.accept("joining");
    monitoring.awaitName("the name is in use");
    now += 55_000;
    assertEquals(Standing.SEEKING, wait.standing(now));
    assertEquals("the name is in use", wait.describe());

    search.accept("catching up");
    monitoring.awaitName("");
    assertEquals(DELAY_MILLIS, wait.waitMillis(now));
    now += DELAY_MILLIS;
    assertEquals(Standing.ALONE, wait.standing(now));
  }
}
