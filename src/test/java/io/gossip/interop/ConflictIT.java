package io.gossip.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.NameConflict;
import io.gossip.client.GossipClient;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whoever comes with a name that is taken goes again, whichever of the two kinds it is; no agent
 * that was there first is harmed.
 */
@Timeout(180)
class ConflictIT {
  /** A query of six members takes 3.2 s; a vote is one. */
  private static final int VOTE = 30;

  /** A starting peer waits a minute for its name. */
  private static final int NAME_WAIT = 90;

  @Test
  void aSerfAgentWithTheNameOfOneOfOursGoes(@TempDir Path folder) throws Exception {
    try (Pool pool = Pool.ofSix("theirs-with-our-name", Secrecy.PLAIN);
        SerfAgent impostor = new SerfAgent(folder, "ours-1", List.of())) {
      impostor.start("-join=" + pool.theirs("serf-2").address());
      Waiting.until(
          pool.peers().vertx(),
          VOTE,
          () -> Future.succeededFuture(impostor.running()),
          running -> !running);
      assertTrue(
          impostor.log().stream()
              .anyMatch(line -> line.contains("minority in name conflict resolution, quitting")),
          "the impostor ended for another reason");
      String address = pool.address("ours-1");
      for (SerfAgent agent : pool.agents()) {
        assertEquals(address, agent.members().get("ours-1").address(), agent.name());
      }
      pool.awaitEverywhere(Pool.RUMOUR, pool.allAlive());
      SerfLogs.assertQuiet(pool, "(Conflicting address for|Name conflict for) '?ours-1\\b");
    }
  }

  @Test
  void oneOfOursWithTheNameOfASerfAgentGoes() throws Exception {
    try (Pool pool = Pool.ofSix("ours-with-their-name", Secrecy.PLAIN)) {
      GossipClient client = pool.client("impostor");
      List<NameConflict> conflicts = new CopyOnWriteArrayList<>();
      client.onConflict(conflicts::add);
      pool.peers()
          .start(
              LoopbackPeers.options("serf-1")
                  .setAddress("impostor")
                  .setSeeds(List.of(pool.theirs("serf-2").address())));
      Waiting.until(
          pool.peers().vertx(),
          NAME_WAIT,
          () -> Future.succeededFuture(List.copyOf(conflicts)),
          heard -> heard.stream().anyMatch(NameConflict::lost));
      NameConflict last = conflicts.get(conflicts.size() - 1);
      assertEquals("serf-1", last.name());
      assertEquals(pool.theirs("serf-1").address(), last.rival());
      String refused =
          client
              .members()
              .map(list -> "")
              .otherwise(Throwable::getMessage)
              .await(5, TimeUnit.SECONDS);
      assertTrue(refused.contains(last.rival()), refused);
      for (SerfAgent agent : pool.agents()) {
        assertTrue(agent.running(), agent.name());
        String shown = agent.members().get("serf-1").address();
        assertEquals(pool.theirs("serf-1").address(), shown, agent.name());
      }
      pool.awaitEverywhere(Pool.RUMOUR, pool.allAlive());
      SerfLogs.assertQuiet(pool); // nobody has even heard of a second serf-1
    }
  }

  /** An agent that is alone with a second owner of its name gets no votes, and would end itself. */
  @Test
  void theAgentOfTheSameHostLivesOnBesideOneOfOursWithItsName() throws Exception {
    try (Pool pool = new Pool("host", Secrecy.PLAIN)) {
      SerfAgent agent = pool.startTheirs("host-1");
      GossipClient client = pool.client("second");
      List<NameConflict> conflicts = new CopyOnWriteArrayList<>();
      client.onConflict(conflicts::add);
      try {
        pool.peers()
            .start(
                Pool.options("host-1")
                    .setAddress("second")
                    .setPort(0)
                    .setSeeds(List.of(agent.address())));
      } catch (Exception refused) {
        // A start may also wait for the answer and fail with it.
        assertTrue(refused.getMessage().contains(agent.address()), refused.getMessage());
      }
      Waiting.until(
          pool.peers().vertx(),
          NAME_WAIT,
          () -> Future.succeededFuture(List.copyOf(conflicts)),
          heard -> heard.stream().anyMatch(NameConflict::lost));

      // A peer with a name of its own still gets in, long after the agent would have voted.
      pool.startOurs("ours-1", agent.address());
      pool.awaitEverywhere(Pool.RUMOUR, pool.allAlive());
      assertTrue(agent.running());
      SerfLogs.assertQuiet(pool);
    }
  }

  @Test
  void aJoinThatWouldTakeTheNameOfAnAgentFailsAndSaysWhy() throws Exception {
    try (Pool pool = new Pool("late-join", Secrecy.PLAIN)) {
      SerfAgent agent = pool.startTheirs("host-1");
      pool.peers().start(Pool.options("host-1").setAddress("second").setPort(0));
      String problem =
          pool.client("second")
              .join(List.of(agent.address()))
              .map(String::valueOf)
              .otherwise(Throwable::getMessage)
              .await(10, TimeUnit.SECONDS);
      assertTrue(
          problem.contains(
              "the name host-1 is already used by the live member at " + agent.address()),
          problem);
      assertTrue(agent.running());
      SerfLogs.assertQuiet(pool);
    }
  }
}
