package io.gossip.assembly.shutdown;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.shutdown.Shutdown.PeerSteps;
import io.gossip.assembly.shutdown.Shutdown.Reason;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ShutdownTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> steps = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void thePeerIsReleasedAlthoughEarlierStepsFail(boolean throwing) {
    PeerSteps peer =
        new PeerSteps(
            () -> fail("hand over", throwing),
            () -> fail("announce", throwing),
            () -> Future.succeededFuture(steps.add("release")));

    Future<Void> stopped = LocalMember.of(vertx, "gossip").stop(vertx, Reason.UNDEPLOY, peer);

    assertEquals(
        "announce", assertThrows(IllegalStateException.class, () -> await(stopped)).getMessage());
    assertEquals(List.of("hand over", "announce", "release"), steps);
  }

  private Future<Void> fail(String step, boolean throwing) {
    steps.add(step);
    if (throwing) {
      throw new IllegalStateException(step);
    }
    return Future.failedFuture(new IllegalStateException(step));
  }
}
