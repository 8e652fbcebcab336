package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.cli.common.ThisProgram;
import io.gossip.harness.Processes;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MonitorCommandTest {
  private static final String FAILED =
      "{\"run\":\"r\",\"seq\":7,\"at\":1000,\"type\":\"member-failed\",\"member\":{\"name\":\"db\","
          + "\"host\":\"::1\",\"port\":7946},\"reason\":\"no ack\"}";
  private static final String DEPLOY =
      "{\"name\":\"deploy\",\"payload\":\"djEb\",\"lamport\":3,\"coalesce\":false}";

  private StubAgent agent;

  @BeforeEach
  void open() throws IOException {
    agent =
        new StubAgent()
            .type("text/event-stream")
            .answers(
                "events",
                "retry: 1000\n\nevent: now\ndata: {\"run\":\"r\",\"seq\":6,\"at\":1}\n\n"
                    + ("id: r:7\ndata: " + FAILED + "\n\n: keep-alive\n\n")
                    + ("event: user-event\ndata: " + DEPLOY + "\n\n"));
  }

  @AfterEach
  void close() {
    agent.close();
  }

  @Test
  void oneLineForEachEvent() {
    Console done = Console.run("monitor", "--count", "2", "--web", agent.web());
    assertEquals(0, done.exit(), done.err());
    List<String> lines = done.out().lines().toList();
    assertEquals("1970-01-01T00:00:01Z member-failed db [::1]:7946: no ack", lines.get(0));
    assertTrue(lines.get(1).endsWith(" user-event deploy (3): v1?"), lines.get(1));
    assertEquals(2, lines.size());
    assertEquals("", done.err());
  }

  @Test
  void oneJsonDocumentForEachEvent() {
    Console done = Console.run("monitor", "--json", "--count", "2", "--web", agent.web());
    List<String> lines = done.out().lines().toList();
    assertEquals(new JsonObject(FAILED), new JsonObject(lines.get(0)));
    assertEquals(new JsonObject(DEPLOY).put("type", "user-event"), new JsonObject(lines.get(1)));
  }

  @Test
  @Slow
  void aLostConnectionIsOpenedAgainWhereItWas() {
    Console done = Console.run("monitor", "--count", "3", "--web", agent.web());
    assertEquals(0, done.exit());
    assertEquals("GET /api/v1/events", agent.request());
    assertEquals("GET /api/v1/events after r:7", agent.request());
    assertTrue(done.err().contains("connection lost"), done.err());
    assertTrue(done.err().contains("reconnected"), done.err());
  }

  @Test
  void withoutAnAgentItFailsAtOnce() {
    agent.close();
    Console done = Console.run("monitor", "--web", agent.web());
    assertEquals(1, done.exit());
    assertTrue(
        done.err().contains("cannot connect to the agent at http://" + agent.web()), done.err());
  }

  @Test
  void whatIsNoStreamIsNamed() {
    agent.type("application/json").answers("events", "{}");
    Console done = Console.run("monitor", "--web", agent.web());
    assertEquals(1, done.exit());
    assertEquals(
        "gossip monitor: http://"
            + agent.web()
            + " is not a gossip agent: the response is not an event stream\n",
        done.err());
  }

  @Test
  void anAgentThatRefusesIsNotCalledAbsent() {
    agent.status(401).answers("events", "{\"detail\":\"Login required.\"}");
    Console done = Console.run("monitor", "--web", agent.web());
    assertEquals(1, done.exit());
    assertEquals(
        "gossip monitor: Login required."
            + " (authenticate with --user NAME and GOSSIP_PASSWORD, or with --token-file)\n",
        done.err());
  }

  @Test
  void aPartitionBeginsOrIsOver() {
    agent.answers("events", "event: partition\ndata: {\"at\":1000,\"type\":\"healed\"}\n\n");
    JsonObject event =
        new JsonObject(
            Console.run("monitor", "--json", "--count", "1", "--web", agent.web()).out());
    assertEquals("partition", event.getString("type"));
    assertEquals("healed", event.getString("change"));
    String words = Console.run("monitor", "--count", "1", "--web", agent.web()).out();
    assertTrue(words.startsWith("1970-01-01T00:00:01Z partition "), words);
    assertTrue(words.contains("healed"), words);
  }

  /** As {@code gossip monitor | head -1} does. */
  @Test
  @Slow
  void itEndsWhenNobodyReadsItAnyMore() throws Exception {
    List<String> command = ThisProgram.launch("monitor", "--web", agent.web());
    Process monitor = Processes.start(new ProcessBuilder(command).redirectError(Redirect.DISCARD));
    try {
      try (BufferedReader out = monitor.inputReader()) {
        assertTrue(out.readLine().contains("member-failed"));
      }
      assertEquals(0, Processes.awaitExit(monitor, 30, "it runs on for nobody"));
    } finally {
      monitor.destroyForcibly();
    }
  }
}
