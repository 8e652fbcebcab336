package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.EventHeard;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.core.serf.IncomingQuery;
import io.gossip.core.serf.KeyOperation;
import io.gossip.core.serf.KeyOutcome;
import io.gossip.member.Bytes;
import io.gossip.member.HostAndPort;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.member.internal.UnknownMember;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An embedded node offers the same operations as the event bus API. */
@Timeout(60)
class EmbeddedNodeTest {
  private static final Bytes TEXT = Bytes.ofText("1");
  private static final long GOSSIP_MILLIS = 200;

  private final Vertx vertx = Vertx.vertx();
  private final List<String> heard = new CopyOnWriteArrayList<>();
  private GossipNode a;
  private GossipNode b;

  @BeforeEach
  void start() throws Exception {
    a = LoopbackPeers.node(vertx, LoopbackPeers.quick("a"), new Hearing());
    await(a.start());
    GossipOptions options = LoopbackPeers.quick("b").setGossipIntervalMillis(GOSSIP_MILLIS);
    b = LoopbackPeers.node(vertx, options, event -> {});
    await(b.start());
    assertEquals("", await(b.join(new HostAndPort("127.0.0.1", a.actualPort()))));
  }

  @AfterEach
  void close() throws Exception {
    await(b.close());
    await(a.close());
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private Member awaitMember(Predicate<Member> fits) throws Exception {
    return Waiting.until(
        vertx,
        20,
        () -> a.members().map(list -> LoopbackPeers.find(list.members(), "b")),
        member -> member != null && fits.test(member));
  }

  private static long counter(GossipNode node, String name) throws Exception {
    return await(node.stats()).getJsonObject("counters").getLong(name, 0L);
  }

  private void awaitHeard(String what) throws Exception {
    Waiting.until(vertx, 20, () -> Future.succeededFuture(heard), all -> all.contains(what));
  }

  @Test
  void confirmedTagsAndStateHaveReachedAllMembers() throws Exception {
    assertEquals(Map.of("role", "web"), await(b.setTags(Map.of("role", "web"))));
    await(b.state().set(new StateSetRequest("load", TEXT, 0, "")));
    assertEquals(List.of(), await(b.everywhere(20_000)));
    Member seen = LoopbackPeers.find(await(a.members()).members(), "b");
    assertEquals(Map.of("role", "web"), seen.tags());
    assertEquals(TEXT, await(a.state().get("b", "load")).orElseThrow().value());
    assertTrue(await(b.state().delete("load")));
    assertFalse(await(b.state().delete("load")), "it is gone");
    assertEquals(List.of(), await(b.everywhere(20_000)));
    assertTrue(await(a.state().get("b", "load")).isEmpty());
  }

  @Test
  void sendsToTheClusterAndReceivesTheResponses() throws Exception {
    EventHeard sent = await(b.commands().event("deploy", TEXT, false));
    assertEquals("deploy", sent.name());
    awaitHeard("event deploy");
    await(b.commands().message(TEXT, "a"));
    awaitHeard("message of b");
    assertEquals(1, counter(b, "messages.sent"));
    QueryRequest question =
        new QueryRequest("load", TEXT, List.of("a"), Map.of(), true, 0, 500, "", "");
    List<String> each = new CopyOnWriteArrayList<>();
    QueryAnswers answers =
        Waiting.until( // on a busy machine an answer may come too late
            vertx,
            20,
            () -> b.commands().ask(question, response -> each.add(response.from()), _ -> {}),
            all -> !all.responses().isEmpty() && !all.acks().isEmpty());
    assertEquals(List.of("a"), answers.acks());
    assertEquals(new QueryAnswers.Response("a", Bytes.ofText("high")), answers.responses().get(0));
    assertEquals("a", each.get(0));
    assertTrue(counter(a, "queries.answered") > 0);
    assertThrows(UnknownMember.class, () -> await(b.commands().forceLeave("nobody", false)));
  }

  @Test
  @Slow
  void leavesAndRejoins() throws Exception {
    await(b.away(60_000));
    awaitMember(member -> member.details().awayUntil().isPresent());
    await(b.away(0));
    awaitMember(member -> member.details().awayUntil().isEmpty());
    await(b.leaveGroup());
    awaitMember(member -> member.state() == MemberState.LEFT);
    List<Supplier<Future<?>>> commands =
        List.of(
            () -> b.setTags(Map.of()),
            () -> b.everywhere(1_000),
            () -> b.join(new HostAndPort("127.0.0.1", a.actualPort())),
            () -> b.whyOthers("a"),
            () -> b.away(1_000),
            () -> b.state().set(new StateSetRequest("k", TEXT, 0, "")),
            () -> b.state().setAll(Map.of("k", TEXT)),
            () -> b.state().delete("k"),
            () -> b.commands().message(TEXT, "a"),
            () -> b.commands().event("deploy", TEXT, false));
    for (Supplier<Future<?>> command : commands) {
      IllegalStateException left =
          assertThrows(IllegalStateException.class, () -> await(command.get()));
      assertEquals("this peer has left the cluster; rejoin first", left.getMessage());
    }
    await(b.rejoin());
    awaitMember(member -> member.state() == MemberState.ALIVE);
    await(b.inStep());
    await(b.setTags(Map.of("back", "yes")));
    awaitMember(member -> member.tags().containsKey("back"));
  }

  /** Members that have not received the leave yet would declare it failed. */
  @Test
  @Slow
  void aLeavingPeerKeepsRespondingBriefly() throws Exception {
    await(b.leaveGroup());
    long left = System.nanoTime();
    await(b.leave());
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - left);
    assertTrue(millis >= 2 * GOSSIP_MILLIS, () -> "closed after " + millis + " ms");
  }

  @Test
  void pendingRequestsFailWhenTheNodeStops() throws Exception {
    Promise<KeyOutcome> keys = Promise.promise();
    Promise<Void> closed = Promise.promise();
    b.context()
        .runOnContext(
            now -> { // before anybody can answer
              b.commands().keys(KeyOperation.LIST, Bytes.EMPTY).onComplete(keys);
              b.close().onComplete(closed);
            });
    await(closed.future());
    assertTrue(keys.future().isComplete());
    Exception stopped = assertThrows(IllegalStateException.class, () -> await(keys.future()));
    assertEquals("the peer has stopped", stopped.getMessage());
  }

  /** The input of an agent's diagnosis. */
  @Test
  void reportsWhatItKnowsOfOtherMembers() throws Exception {
    Waiting.until(vertx, 20, () -> b.watches("a"), ties -> ties.watches().equals(List.of("b")));
    assertEquals(List.of("b"), await(b.watches("a")).watchedBy());
    assertThrows(UnknownMember.class, () -> await(b.watches("nobody")));
    Waiting.until(vertx, 20, a::agreement, agreement -> agreement.getBoolean("agreed"));
    JsonObject drift = await(b.drift());
    assertEquals(0, drift.getInteger("differ"), "both are set alike, whether a has told it or not");
    assertEquals(1, drift.getInteger("same") + drift.getInteger("unknown"));
  }

  /** Responds to queries and records everything else. */
  private final class Hearing implements NodeListener {
    @Override
    public void changed(MemberEvent event) {
      heard.add(event.type().text() + " " + event.member().name());
    }

    @Override
    public void event(EventHeard event) {
      heard.add("event " + event.name());
    }

    @Override
    public void delivered(MessageHeard message) {
      heard.add("message of " + message.from());
    }

    @Override
    public void asked(IncomingQuery query) {
      a.commands().answer(query.token(), Bytes.ofText("high"));
    }
  }
}
