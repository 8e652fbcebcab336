package io.gossip.node.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

class AwaitedConfirmationsTest {
  @Test
  void aConfirmationAfterTheCloseIsIgnored() {
    AwaitedConfirmations confirmations = new AwaitedConfirmations();
    Future<List<String>> pending = confirmations.await(7);
    confirmations.close("stopped");
    confirmations.ended(7, List.of());
    assertThat(pending.cause()).isInstanceOf(IllegalStateException.class).hasMessage("stopped");
  }
}
