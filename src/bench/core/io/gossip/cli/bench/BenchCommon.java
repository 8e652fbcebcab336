package io.gossip.cli.bench;

import io.gossip.bench.BenchSetup;
import io.gossip.bench.PeerKind;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.ThisProgram;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How all scenarios speak, the size that all of them have, and whose peers they drive. */
final class BenchCommon {
  private static final int MAX_PEERS = 1_000;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Mixin private BenchKind kind;

  @Option(
      names = "--peers",
      paramLabel = "N",
      defaultValue = "50",
      description = "Number of peers, 3 to " + MAX_PEERS + " (default: ${DEFAULT-VALUE}).")
  private int peers;

  BenchSetup setup() {
    return setup(0);
  }

  BenchSetup setup(int serfAgents) {
    PeerKind chosen = kind.kind();
    Numbers.inRange("--peers", peers, 3, MAX_PEERS);
    List<String> child = new ArrayList<>(ThisProgram.launchBench(List.of(), "bench", "child"));
    child.addAll(kind.arguments());
    return new BenchSetup(chosen, peers, serfAgents, child, this::progress);
  }

  boolean serfDialect() {
    return kind.serfDialect();
  }

  void progress(String words) {
    PrintWriter err = command.commandLine().getErr();
    err.println(words);
    err.flush();
  }

  int figures(JsonObject document) {
    PrintWriter out = command.commandLine().getOut();
    out.println(JsonFormat.indentedAscii(document));
    out.flush();
    return 0;
  }
}
