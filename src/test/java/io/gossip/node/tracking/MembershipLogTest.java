package io.gossip.node.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Dialect;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.node.HandTimers;
import io.gossip.node.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The log lines about members. */
class MembershipLogTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final MembershipLog log = new MembershipLog(vertx, lines::add);

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  @Test
  void joinFailureReturnAndLeaveHaveALineEach() throws Exception {
    onContext(
        () -> {
          log.changed(event(MemberEventType.JOIN, "b", ""));
          log.changed(event(MemberEventType.SUSPECT, "b", "no answer"));
          log.changed(event(MemberEventType.ALIVE, "b", "refuted its suspicion"));
          log.changed(event(MemberEventType.FAILED, "b", "no answer, its port refuses"));
          log.changed(event(MemberEventType.ALIVE, "b", "is back"));
          log.changed(event(MemberEventType.LEAVE, "b", ""));
          log.close();
        });
    assertEquals(
        List.of(
            "b (127.0.0.1:1) joined",
            "b (127.0.0.1:1) failed: no answer, its port refuses",
            "b (127.0.0.1:1) came back",
            "b (127.0.0.1:1) left"),
        lines);
  }

  @Test
  void everyRestartHasALine() throws Exception {
    onContext(
        () -> {
          log.changed(event(MemberEventType.UPDATE, "b", "restarted"));
          log.changed(event(MemberEventType.ALIVE, "b", "restarted, moved"));
          log.changed(event(MemberEventType.JOIN, "b", "restarted"));
          log.close();
        });
    assertEquals(
        List.of(
            "b (127.0.0.1:1) restarted",
            "b (127.0.0.1:1) restarted: moved",
            "b (127.0.0.1:1) joined: restarted"),
        lines);
  }

  @Test
  void aHundredJoinsWithinASecondAreTwoLines() throws Exception {
    onContext(
        () -> {
          for (int i = 0; i < 100; i++) {
            log.changed(event(MemberEventType.JOIN, "m" + i, ""));
          }
        });
    Waiting.until(vertx, 20, () -> Future.succeededFuture(lines.size()), size -> size > 1);
    assertEquals(2, lines.size());
    assertEquals("m0 (127.0.0.1:1) joined", lines.get(0));
    assertEquals("99 members joined (m1, m2, m3, m4, m5, m6, m7, m8 and 91 more)", lines.get(1));
  }

  @Test
  void eachChangeIsLoggedOnceAndUpToFourHaveALineEach() {
    HandTimers timers = new HandTimers();
    MembershipLog slow = new MembershipLog(timers.vertx(), lines::add);
    for (String name : List.of("a", "b", "c", "d", "e")) {
      slow.changed(event(MemberEventType.JOIN, name, ""));
    }
    assertEquals(1, lines.size());
    timers.fire();
    assertEquals("e (127.0.0.1:1) joined", lines.get(4));
    slow.changed(event(MemberEventType.JOIN, "f", ""));
    assertEquals(5, lines.size(), "the next second is gathered too");
    timers.fire();
    assertEquals("f (127.0.0.1:1) joined", lines.get(5));
    timers.fire();
    assertEquals(6, lines.size());
    assertEquals(List.of(), timers.set(), "nothing has happened for a second");
    slow.changed(event(MemberEventType.LEAVE, "f", ""));
    assertEquals("f (127.0.0.1:1) left", lines.get(6));
  }

  @Test
  void pendingChangesAreLoggedOnClose() throws Exception {
    onContext(
        () -> {
          log.changed(event(MemberEventType.JOIN, "b", ""));
          log.changed(event(MemberEventType.JOIN, "c", ""));
          log.close();
          log.changed(event(MemberEventType.JOIN, "d", ""));
        });
    assertEquals(List.of("b (127.0.0.1:1) joined", "c (127.0.0.1:1) joined"), lines);
  }

  @Test
  void aMemberCannotForgeALogLine() throws Exception {
    // A line feed, a Unicode line separator and a bidirectional override.
    String name = "b\nERROR all is lost" + (char) 0x2028 + (char) 0x202e;
    onContext(() -> log.changed(event(MemberEventType.JOIN, name, "")));
    assertTrue(lines.get(0).startsWith("b?ERROR all is lost?? ("), lines.get(0));
  }

  private void onContext(Runnable body) throws Exception {
    Promise<Void> done = Promise.promise();
    Context context = vertx.getOrCreateContext();
    context.runOnContext(
        now -> {
          body.run();
          done.complete();
        });
    done.future().await(10, TimeUnit.SECONDS);
  }

  private static MemberEvent event(MemberEventType type, String name, String reason) {
    Member member =
        new Member(
            name,
            MemberAddress.parse("127.0.0.1:1"),
            MemberState.ALIVE,
            1,
            Map.of(),
            1,
            false,
            Dialect.SERF,
            MemberDetails.NONE);
    return new MemberEvent(
        "run", 1, 1, type, member, new MemberCounts(1, 0, 0, 0, 0), reason, Evidence.NONE);
  }
}
