package io.gossip.testing;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.client.GossipClient;
import io.gossip.client.StateClient;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A register of the fake outlives its writer, like a real one. */
class FakeValuesTest {
  private final Vertx vertx = Vertx.vertx();
  private final FakeGossip fake = FakeGossip.create(vertx);
  private final StateClient state = GossipClient.create(vertx).state();

  @BeforeEach
  void letAnotherMemberWrite() {
    fake.join("writer", Map.of());
    JsonObject part = JsonObject.of("millis", 1, "counter", 0, "value", "on", "seen", Map.of());
    fake.state("writer", "register:flag", part);
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void aForgottenWriterLeavesItsValue() throws Exception {
    fake.fail("writer");
    fake.forget("writer");

    assertThat(await(state.register("flag").get()).value()).contains("on");
  }

  @Test
  void deletingTheKeyDeletesAnotherMembersValue() throws Exception {
    await(state.delete("register:flag"));

    assertThat(await(state.register("flag").get()).value()).isEmpty();
  }
}
