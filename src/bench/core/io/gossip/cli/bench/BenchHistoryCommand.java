package io.gossip.cli.bench;

import io.gossip.bench.HistoryBench;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.SmallVertx;
import io.gossip.cli.common.TemporaryFolder;
import io.gossip.cli.common.WrongUsage;
import io.gossip.isolation.JsonFormat;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bench.sh bench history}. */
@Command(
    name = "history",
    description = "Measure a store and its event loop lag under a high rate of membership changes.",
    mixinStandardHelpOptions = true)
final class BenchHistoryCommand implements Callable<Integer> {
  @Spec private CommandSpec command;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "10000",
      description = "Changes per second, 1 to 100000 (default: ${DEFAULT-VALUE}).")
  private int rate;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "10",
      description = "Duration in seconds, 1 to 600 (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      defaultValue = "sqlite",
      description = "Type of store: sqlite, file or memory (default: ${DEFAULT-VALUE}).")
  private String kind;

  @Option(
      names = "--keep",
      paramLabel = "N",
      defaultValue = "" + StorageOptions.DEFAULT_HISTORY_MAX_EVENTS,
      description = "Number of changes that the store retains (default: ${DEFAULT-VALUE}).")
  private int keep;

  @Override
  public Integer call() throws Exception {
    Numbers.inRange("--rate", rate, 1, 100_000);
    Numbers.inRange("--seconds", seconds, 1, 600);
    Numbers.inRange("--keep", keep, 1, 100_000_000); // it is read at the end
    Vertx vertx = SmallVertx.create(1);
    Path folder = TemporaryFolder.create("gossip-history-");
    try {
      StorageOptions options = new StorageOptions();
      try {
        Path file = folder.resolve("history");
        options.setKind(kind).setFile(file.toString()).setHistoryMaxEvents(keep);
      } catch (IllegalArgumentException e) {
        throw new WrongUsage("--" + e.getMessage());
      }
      JsonObject figures =
          new HistoryBench(vertx, rate, seconds).run(() -> new StorageVerticle(options));
      figures.getJsonObject("store").remove("file");
      command.commandLine().getOut().println(JsonFormat.indentedAscii(figures));
      command.commandLine().getOut().flush();
    } finally {
      vertx.close().await(30, TimeUnit.SECONDS);
      TemporaryFolder.delete(folder);
    }
    return 0;
  }
}
