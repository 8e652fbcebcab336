package io.gossip.bench;

import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Collects the figures of {@link RequestsRun}, whose clusters take turns. */
@NullMarked
abstract class RequestsBench extends Comparison {
  @Command(
      name = "requests",
      description = "Compares GossipClient.request with the clustered event bus of two managers.")
  static final class DefaultLoops extends RequestsBench {
    DefaultLoops() {
      super(VertxOptions.DEFAULT_EVENT_LOOP_POOL_SIZE);
    }
  }

  @Command(name = "one-loop", description = "Like requests, with one event loop on each node.")
  static final class OneLoop extends RequestsBench {
    OneLoop() {
      super(1);
    }
  }

  @Option(
      names = "--warm-up",
      description = "Longest warm-up in seconds. It ends when the JIT compilers are idle.")
  private int warmUpSeconds = 80;

  private final int eventLoops;

  private RequestsBench(int eventLoops) {
    super(3, "gossip", "hazelcast");
    this.eventLoops = eventLoops;
  }

  @Override
  protected boolean takesBaseline() {
    return false;
  }

  @Override
  protected void measure(List<String> selected) throws IOException {
    for (int round = 1; round <= rounds(); round++) {
      measureRound(Turns.order(selected, round));
    }
  }

  private void measureRound(List<String> managers) throws IOException {
    Map<String, ChildProcess> callers = new LinkedHashMap<>();
    try {
      for (List<String> running = new ArrayList<>(managers); !running.isEmpty(); ) {
        for (String manager : List.copyOf(running)) {
          if (!callers.containsKey(manager)) {
            List<?> arguments = List.of(manager, eventLoops, warmUpSeconds);
            callers.put(
                manager,
                Turns.launch(ChildProcess.java(ClusterBench.FLAGS, RequestsRun.class, arguments)));
          }
          Turns.grant(callers.get(manager), manager, text -> progress(manager + ": " + text))
              .ifPresent(
                  figures -> {
                    save(manager, figures);
                    running.remove(manager);
                  });
        }
      }
    } finally {
      callers.values().forEach(ChildProcess::close);
    }
  }

  private static void save(String manager, JsonObject figures) {
    save(manager, RequestsRun.BUS, figures);
    String typed = RequestsRun.REQUEST;
    if (figures.containsKey(typed + RequestsRun.JSON + "PerSecond")) {
      save(typed, typed, figures);
      for (String body : List.of(RequestsRun.JSON, RequestsRun.BUFFERS)) {
        double ratio =
            figures.getDouble(typed + body + "PerSecond")
                / figures.getDouble(RequestsRun.BUS + body + "PerSecond");
        samples().add(typed, body + "PercentOfBus", Math.rint(100 * ratio));
      }
    }
  }

  private static void save(String system, String way, JsonObject figures) {
    for (String name : figures.fieldNames()) {
      if (name.startsWith(way)) {
        samples().add(system, name.substring(way.length()), figures.getDouble(name));
      }
    }
    samples().add(system, "compilerPercent", figures.getDouble("compilerPercent"));
  }
}
