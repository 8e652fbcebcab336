package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.Slow;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.core.message.Dead;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeCommandsTest {
  private static final QueryRequest QUERY =
      QueryRequest.of("load", Bytes.ofText("nobody")).withTimeoutMillis(100);

  @RegisterExtension final ManualNode manual = new ManualNode();

  private final Promise<IncomingQuery> asked = Promise.promise();

  @ParameterizedTest
  @CsvSource({"nothing, 1", "decline, 0", "oversized, 0", "unknown member, 0"})
  void aQueryCannotBeAnsweredAfterItWasDeclined(String first, int responses) throws Exception {
    GossipNode node =
        manual
            .create()
            .listen(
                new NodeListener() {
                  @Override
                  public void changed(MemberEvent event) {}

                  @Override
                  public void asked(IncomingQuery query) {
                    asked.complete(query);
                  }
                });
    await(node.start());
    NodeCommands commands = node.commands();
    Future<QueryAnswers> answers = commands.ask(QUERY, response -> {}, _ -> {});
    IncomingQuery query = await(asked.future());
    switch (first) {
      case "decline" -> await(commands.decline(query.token()));
      case "oversized" -> await(commands.answer(query.token(), Bytes.wrap(new byte[2_000])));
      case "unknown member" -> await(node.execute(running -> running.testify(query, commands)));
      default -> {}
    }
    await(commands.answer(query.token(), Bytes.ofText("high")));
    manual.advance(100);
    assertThat(answers.result().responses()).hasSize(responses);
  }

  @Test
  void aRoundTripNeedsTwoKnownMembersWithCoordinates() throws Exception {
    NodeCommands commands = manual.start("b").commands();
    assertThatThrownBy(() -> await(commands.rttMillis("b", "x"))).hasMessage("x is not a member");
    assertThatThrownBy(() -> await(commands.rttMillis("b", "")))
        .hasMessage("b or a has not reported its network coordinate yet");
  }

  @Test
  @Slow
  void aFullQueueRefusesQueries() throws Exception {
    NodeCommands commands = manual.start("b").commands();
    QueryRequest request = QueryRequest.of("load", Bytes.wrap(new byte[800]));
    for (int i = 0; i < 4_500; i++) {
      commands.ask(request, response -> {}, _ -> {});
    }
    Future<?> refused = commands.ask(request, response -> {}, _ -> {});
    manual.advance(0);
    assertThat(refused.cause()).hasMessage("the queue of queries is full; send them more slowly");
  }

  @Test
  void aMessageThatIsTooLargeForALinkUsesAStream() throws Exception {
    manual.options.setCompression(false);
    GossipNode node = manual.start("b");
    await(node.commands().message(Bytes.wrap(new byte[1_000_001]), "b"));
    manual.member("b").accept().close();
    assertEquals(0, manual.counter("requests.out"));
  }

  @Test
  void aMessageOnALinkFailsWhenItsRecipientFails() throws Exception {
    Future<Void> sent = manual.start("b").commands().message(Bytes.ofText("hello"), "b");
    manual.advance(0);
    assertEquals(1, manual.counter("requests.out"));
    assertFalse(sent.isComplete());
    manual.receive("b", new Dead(1, "b", "b"));
    assertThatThrownBy(() -> await(sent)).isInstanceOf(NotDeliveredException.class);
  }
}
