package io.gossip.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TurnsTest {
  private final List<String> progress = new ArrayList<>();

  @Test
  void eachTurnRunsOneStep() throws Exception {
    try (ChildProcess process = start("7")) {
      assertEquals(Optional.empty(), turn(process));
      assertEquals(List.of("warming up"), progress);
      assertEquals(Optional.empty(), turn(process));
      assertEquals(List.of("warming up", "measuring"), progress);
      assertEquals(Optional.of(JsonObject.of("time", 7)), turn(process));
    }
  }

  @Test
  void aFailedRunReportsItsException() throws Exception {
    try (ChildProcess process = start("x")) {
      assertEquals(Optional.empty(), turn(process));
      assertEquals(Optional.empty(), turn(process));

      assertEquals(
          "the benchmark with test did not finish: java.lang.NumberFormatException: For input"
              + " string: \"x\"",
          assertThrows(IOException.class, () -> turn(process)).getMessage());
    }
  }

  private static ChildProcess start(String time) throws IOException {
    return Turns.launch(ChildProcess.java(List.of(), Node.class, List.of(time)));
  }

  private Optional<JsonObject> turn(ChildProcess node) throws IOException {
    return Turns.grant(node, "test", progress::add);
  }

  /** Takes three turns, and reports its argument as a figure. */
  public static final class Node {
    private Node() {}

    public static void main(String[] arguments) {
      Turns turns = Turns.start();
      System.out.println(Turns.PROGRESS + "warming up");
      turns.await();
      System.out.println(Turns.PROGRESS + "measuring");
      turns.await();
      int time = Integer.parseInt(arguments[0]);
      System.out.println(Turns.FIGURES + JsonObject.of("time", time).encode());
    }
  }
}
