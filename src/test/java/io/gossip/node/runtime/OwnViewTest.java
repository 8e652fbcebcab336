package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.internal.StateSetRequest;
import io.gossip.core.message.Dead;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OwnViewTest {
  @RegisterExtension final ManualNode manual = new ManualNode();

  @Test
  void theViewIsPublishedAgainWhenAMemberLeaves() throws Exception {
    manual.options.setStateViewIntervalMillis(100L);
    GossipNode node = manual.start("b");
    manual.advance(2_000);
    assertEquals(JsonArray.of(), absent(node));
    manual.receive("b", new Dead(1, "b", "b"));
    manual.advance(2_000);
    assertEquals(JsonArray.of("b"), absent(node));
  }

  @Test
  void anIntervalOfZeroPublishesNoView() throws Exception {
    manual.options.setStateViewIntervalMillis(0L);
    GossipNode node = manual.start("b");
    manual.advance(2_000);
    assertThat(await(node.state().get("", "gossip.view"))).isEmpty();
  }

  @Test
  void aViewThatDoesNotFitIsCounted() throws Exception {
    manual.options.setStateViewIntervalMillis(100L);
    NodeState state = manual.start().state();
    await(state.set(new StateSetRequest("mine", Bytes.wrap(new byte[65_530]), 0, "")));
    await(state.set(new StateSetRequest("singleton.x", Bytes.wrap(new byte[65_520]), 0, "")));
    manual.join("b");
    manual.advance(2_000);
    assertEquals(1, manual.counter("refused.view-key"));
  }

  private static JsonArray absent(GossipNode node) throws Exception {
    StateEntry view = await(node.state().get("", "gossip.view")).orElseThrow();
    return new JsonObject(view.value().text()).getJsonArray("not");
  }
}
