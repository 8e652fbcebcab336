package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.SharedData;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** The library's own uses of shared data do not depend on the space that the application leaves. */
@Slow
class FullDataTest {
  @Test
  void singletonsJobsAndOpenWindowsWorkAtTheLimit() throws Exception {
    try (DataMembers members = new DataMembers()) {
      Gossip gossip = members.start(members.inMemory(1).setMaxDataBytes(10_000)).gossip();
      SharedData data = gossip.sharedData();
      fill(i -> gossip.increment("window-" + i, 600_000));
      fill(i -> data.getLock("lock-" + i));

      assertThat(within(30, gossip.increment("window-0", 600_000))).isEqualTo(2);

      Promise<Void> deployed = Promise.promise();
      within(
          30,
          gossip
              .client()
              .exclusiveSingleton(
                  "single", _ -> _ -> Future.succeededFuture(deployed.tryComplete())));
      within(30, deployed.future());

      Promise<Void> ranTwice = Promise.promise();
      AtomicInteger runs = new AtomicInteger();
      within(
          30,
          gossip.schedule(
              "job",
              Duration.ofMillis(20),
              (_, _) ->
                  Future.succeededFuture(runs.incrementAndGet() > 1 && ranTwice.tryComplete())));
      within(30, ranTwice.future());
    }
  }

  private static void fill(IntFunction<Future<?>> call) throws TimeoutException {
    Throwable failure = null;
    for (int i = 0; i < 1_000 && failure == null; i++) {
      failure = within(30, call.apply(i).transform(ended -> Future.succeededFuture(ended.cause())));
    }
    assertThat(failure).isInstanceOf(RejectedExecutionException.class);
  }
}
