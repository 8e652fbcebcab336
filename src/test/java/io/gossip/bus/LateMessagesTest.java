package io.gossip.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.bus.internal.LocalBus;
import io.gossip.config.Logged;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LateMessagesTest {
  private final Vertx vertx = Vertx.vertx();
  private final LocalBus bus = new LocalBus(vertx);

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void anEventForAListenerThatHasJustUnregisteredCausesNoWarning() {
    assertThat(logOfLateEvent(() -> vertx.eventBus().localConsumer("a", message -> {})))
        .as("an ordinary consumer")
        .contains("Discarding message");
    assertThat(logOfLateEvent(() -> bus.listen("a", event -> {}))).doesNotContain("Discarding");
  }

  @Test
  void aRequestForAHandlerThatHasJustUnregisteredFailsAtOnceWithoutAWarning() {
    Promise<JsonObject> reply = Promise.promise();
    String log =
        Logged.during(
            () -> {
              vertx.runOnContext(
                  now -> {
                    MessageConsumer<?> handler =
                        bus.serve("a", body -> Future.succeededFuture(new JsonObject()));
                    bus.request("a", new JsonObject(), 600_000).onComplete(reply);
                    handler.unregister();
                  });
              assertThatThrownBy(reply.future()::await).isInstanceOf(ReplyException.class);
            });
    assertThat(log).doesNotContain("Discarding");
  }

  private String logOfLateEvent(Supplier<MessageConsumer<?>> listen) {
    return Logged.during(
        () -> {
          Promise<Void> delivered = Promise.promise();
          vertx.runOnContext(
              now -> {
                MessageConsumer<?> consumer = listen.get();
                bus.publish("a", new JsonObject());
                consumer.unregister().onComplete(done -> vertx.runOnContext(delivered::complete));
              });
          delivered.future().await();
        });
  }
}
