package io.gossip.node;

import static io.gossip.member.MemberState.ALIVE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.NameConflict;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Control characters in a member's name must not reach the log. */
@Slow
@Timeout(150)
class LoggedNamesTest {
  private static final String NAME = "b\u001b[2J";

  @Test
  void nameConflictIsLoggedWithoutControlCharacters() throws Exception {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream original = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      loseNameConflict();
    } finally {
      System.setErr(original);
    }
    String lines = log.toString(UTF_8);
    assertTrue(lines.contains("the name b?[2J is already used"), lines);
    assertFalse(lines.contains(NAME), lines);
  }

  private static void loseNameConflict() throws Exception {
    LoopbackPeers peers = new LoopbackPeers();
    try {
      List<String> seeds =
          List.of("127.0.0.1:" + peers.start(LoopbackPeers.quick("a")).actualPort());
      peers.start(LoopbackPeers.quick(NAME).setAddress("first").setSeeds(seeds));
      peers.awaitView("a", 10, Map.of("a", ALIVE, NAME, ALIVE));
      CompletableFuture<NameConflict> lost = new CompletableFuture<>();
      peers
          .client("second")
          .onConflict(
              conflict -> {
                if (conflict.lost()) {
                  lost.complete(conflict);
                }
              });
      peers.start(LoopbackPeers.quick(NAME).setAddress("second").setSeeds(seeds));
      lost.get(90, TimeUnit.SECONDS);
    } finally {
      peers.close();
    }
  }
}
