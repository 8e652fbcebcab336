package io.gossip.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.client.internal.GroupFeed;
import io.gossip.client.internal.GroupFollower;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An exception in an application's handler ends only that call. */
@Timeout(30)
class ThrowingHandlersTest {
  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  private String next() throws InterruptedException {
    return String.valueOf(told.poll(5, TimeUnit.SECONDS));
  }

  @Test
  @Slow
  void aGroupContinuesAfterAHandlerThrows() throws Exception {
    LiveGroup group = GossipClient.create(vertx).group();
    group.onChange(members -> told.add(names(members) + " then " + members.get(0).name()));
    group.onChange(members -> told.add(names(members)));
    assertEquals("[]", next());
    new FakePeer(vertx, Addresses.DEFAULT, "r").change("a", 1);
    assertEquals("[a] then a", next());
    assertEquals("[a]", next());
  }

  private static String names(List<Member> members) {
    return members.stream().map(Member::name).toList().toString();
  }

  @Test
  void aFollowerThatThrowsReceivesLaterEvents() throws Exception {
    LocalBus bus = new LocalBus(vertx);
    bus.serve(
        Addresses.DEFAULT.list(),
        any -> {
          // These events precede the list, and wait for it.
          publish(bus, 1, "a");
          publish(bus, 2, "b");
          return Future.succeededFuture(MemberJson.encodeList("r", 0, List.of()));
        });
    GossipClient.create(vertx)
        .follow(
            new MemberFollower() {
              @Override
              public void listed(MemberView view) {
                told.add("list");
                throw new IllegalStateException("a mistake");
              }

              @Override
              public void changed(MemberEvent event, MemberView view) {
                told.add(event.member().name());
                throw new IllegalStateException("another");
              }
            });
    assertEquals(List.of("list", "a", "b"), List.of(next(), next(), next()));
  }

  private static void publish(LocalBus bus, long seq, String name) {
    Member member = SampleMembers.plain(name, MemberState.ALIVE, 1);
    bus.publish(
        Addresses.DEFAULT.members(),
        MemberJson.encode(SampleMembers.event("r", seq, MemberEventType.JOIN, member)));
  }

  @Test
  @Slow
  void aLeaderWhoseHandlerThrowsKeepsTheMandate() throws Exception {
    FakeGossip.create(vertx).enableConsensus();
    CountDownLatch elected = new CountDownLatch(1);
    Leadership leadership =
        GossipClient.create(vertx)
            .leader("cron")
            .onChange(
                mandate -> {
                  elected.countDown();
                  throw new IllegalStateException("a mistake");
                });
    assertTrue(elected.await(10, TimeUnit.SECONDS));
    vertx.timer(3_500).await(); // longer than a lease
    assertTrue(leadership.mandate().isPresent(), "it is asked for no more");
  }

  @Test
  void aGroupReceivesItsMembersAlthoughItsFollowerThrows() throws Exception {
    new FakePeer(vertx, Addresses.DEFAULT, "r").change("a", 1);
    GroupFollower broken =
        new GroupFollower() {
          @Override
          public void members(Collection<Member> all) {
            throw new IllegalStateException("a mistake");
          }

          @Override
          public void member(Member member) {}

          @Override
          public void forget(String name) {}

          @Override
          public void state(List<StateEntry> entries) {}

          @Override
          public void state(StateEntry entry) {}
        };
    new GroupFeed(vertx.getOrCreateContext(), GossipClient.create(vertx), broken)
        .filled()
        .await(5, TimeUnit.SECONDS);
  }
}
