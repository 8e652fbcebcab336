package io.gossip.client;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.node.LoopbackPeers;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallSeries.Totals;
import io.vertx.core.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which errors of a keyed handler count towards health. */
class KeyedHandlerErrorsTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @ParameterizedTest(name = "discards: {0}, has a code: {1}")
  @CsvSource({"true, false, 1", "true, true, 0", "false, false, 0"})
  void anErrorWithoutACodeIsAFailureIfItDiscardsTheInstance(
      boolean discards, boolean coded, long failures) throws Exception {
    peers.group("a");
    KeyedService carts = peers.client("a").keyed("carts");
    await(
        carts.serve(
            NotExclusive.keyed(),
            key -> Future.succeededFuture(request -> refuse(key, discards, coded))));

    assertThrows(KeyedException.class, () -> await(carts.request("cart", "item")));

    assertThat(LocalMember.of(peers.vertx(), "a").monitoring().calls().totals())
        .filteredOn(totals -> totals.kind() == CallKind.KEYED_HANDLER)
        .map(Totals::failed)
        .containsExactly(failures);
  }

  private Future<?> refuse(KeyedContext key, boolean discards, boolean coded) {
    Future<Void> refusal =
        coded
            ? Future.failedFuture(FailureCode.CONFLICT.failure("stale"))
            : Future.failedFuture("stale");
    Future<Void> save = peers.vertx().timer(1).compose(due -> refusal);
    return discards ? save.onFailure(cause -> key.discard()) : save;
  }
}
