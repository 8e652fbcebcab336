package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.bus.OthersAnswer;
import io.gossip.bus.Testimony;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Signature;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.Query;
import io.gossip.core.message.serf.QueryResponse;
import io.gossip.core.wire.SerfCodec;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.MemberState;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class EvidenceQueriesTest {
  private static final String FAILED = "{\"state\":\"failed\",\"since\":5}";

  @RegisterExtension final ManualNode manual = new ManualNode();

  @Test
  void theResultIsCompleteOnceEverySelectedMemberHasResponded() throws Exception {
    GossipNode node = manual.start("b", "c", "m");
    manual.join("serf", Announcement.NONE);
    Future<OthersAnswer> result = node.whyOthers("m");
    Query query = manual.member("b").receiveQuery();
    respond(query, "m", FAILED);
    respond(query, "b", FAILED);
    assertFalse(result.isComplete());
    respond(query, "c", FAILED);
    Testimony failed = new Testimony(MemberState.DEAD, 5, "", Evidence.NONE);
    assertEquals(
        new OthersAnswer("m", Map.of("b", failed, "c", failed), List.of()), result.result());
  }

  @Test
  void aMalformedResponseCountsAsSilence() throws Exception {
    Future<OthersAnswer> result = manual.start("b", "c", "d", "m").whyOthers("m");
    Query query = manual.member("b").receiveQuery();
    respond(query, "b", FAILED);
    respond(query, "c", "{}");
    manual.advance(1_499);
    assertFalse(result.isComplete());
    manual.advance(1);
    assertThat(result.result().silent()).containsExactlyInAnyOrder("c", "d");
  }

  @Test
  void fiveMembersAreAskedStartingWithTheAccuser() throws Exception {
    GossipNode node = manual.start("b", "c", "d", "e", "f", "g", "m");
    manual.receive("g", new Suspect(1, "m", "g"));
    Future<OthersAnswer> result = node.whyOthers("m");
    manual.advance(1_500);
    assertThat(result.result().silent()).hasSize(5).startsWith("g");
  }

  @Test
  void theMonitorsOfAMemberAreAskedFirst() throws Exception {
    manual.options.setWatchers(2);
    GossipNode node = manual.start("b", "c", "d", "e", "f", "g", "m");
    String[] monitors =
        await(node.watches("m")).watchedBy().stream()
            .filter(name -> !name.equals("a"))
            .toArray(String[]::new);
    Future<OthersAnswer> result = node.whyOthers("m");
    manual.advance(1_500);
    assertThat(result.result().silent()).startsWith(monitors);
  }

  private void respond(Query query, String from, String json) throws Exception {
    QueryResponse response =
        new QueryResponse(query.time(), query.id(), from, 0, Bytes.ofText(json), Signature.NONE);
    manual.receive(from, new UserMessage(new SerfCodec().encode(response)));
  }
}
