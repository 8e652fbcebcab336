package io.gossip.cli;

import io.gossip.bus.TextFile;
import io.gossip.bus.internal.Operation;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.SettingText;
import io.gossip.cli.common.TextRows;
import io.gossip.integration.cluster.SnapshotFile;
import io.gossip.member.Printable;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossip snapshot}: backs up and restores cluster-wide maps and counters. */
@Command(
    name = "snapshot",
    description = "Back up and restore the maps and counters of a Vert.x cluster.",
    mixinStandardHelpOptions = true,
    subcommands = {
      SnapshotCommand.Save.class,
      SnapshotCommand.Inspect.class,
      SnapshotCommand.Restore.class
    })
final class SnapshotCommand {
  private static String contents(JsonObject summary) {
    return count(summary.getLong("entries"), "map entry", "map entries")
        + " and "
        + count(summary.getLong("counters"), "counter", "counters");
  }

  private static String count(long number, String singular, String plural) {
    return number + " " + (number == 1 ? singular : plural);
  }

  @Command(
      name = "save",
      description = {
        "Save a snapshot from a running node.",
        "It contains every write that was acknowledged before the command started. The node at --web must hold a Raft replica.",
        "Requires the admin role or the owner token. The file is not encrypted, and only its owner can read it."
      },
      mixinStandardHelpOptions = true)
  static final class Save implements Callable<Integer> {
    @Mixin private AgentApi agent = new AgentApi();
    @Mixin private Answer answer = new Answer();

    @Parameters(
        paramLabel = "FILE",
        description = "File to write. An existing file is replaced once the new one is verified.")
    private String file = "";

    @Override
    public Integer call() throws CommandFailed {
      Path target = SettingText.file(file).toAbsolutePath();
      try {
        JsonObject summary = save(target);
        answer.print(summary, "Saved " + contents(summary) + " to " + file + ".");
        return 0;
      } catch (IOException e) {
        throw new CommandFailed("cannot save " + file + ": " + TextFile.reason(target, e), e);
      }
    }

    private JsonObject save(Path target) throws IOException, CommandFailed {
      Path directory = target.getParent();
      if (directory == null
          || (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
              && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS))) {
        throw new IOException("it is not a regular file");
      }
      if (!Files.isDirectory(directory)) {
        throw new IOException("the directory " + directory + " does not exist");
      }
      // A temporary file is created with mode 0600.
      Path draft = Files.createTempFile(directory, ".snapshot-", ".part");
      draft.toFile().deleteOnExit();
      try {
        try (FileChannel out = FileChannel.open(draft, StandardOpenOption.WRITE)) {
          agent.download(Operation.SNAPSHOT.route().path(), Channels.newOutputStream(out));
          out.force(true);
        }
        JsonObject summary = SnapshotFile.inspect(draft);
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        TextFile.flushDirectory(directory);
        return summary;
      } finally {
        Files.deleteIfExists(draft);
      }
    }
  }

  @Command(
      name = "inspect",
      description = {
        "Verify a snapshot file and describe its contents.",
        "Map keys and values are not shown."
      },
      mixinStandardHelpOptions = true)
  static final class Inspect implements Callable<Integer> {
    @Mixin private Answer answer = new Answer();

    @Parameters(paramLabel = "FILE", description = "Snapshot file.")
    private String file = "";

    @Override
    public Integer call() throws CommandFailed {
      JsonObject summary;
      try {
        summary = SnapshotFile.inspect(SettingText.file(file));
      } catch (IOException e) {
        throw new CommandFailed("cannot read " + file + ": " + e.getMessage(), e);
      }
      TextRows rows =
          new TextRows()
              .add("Created", Instant.ofEpochMilli(summary.getLong("createdAt")).toString())
              .add("Node", Printable.of(summary.getString("member")))
              .add("Format", summary.getString("format"))
              .add("Size", summary.getLong("bytes") + " bytes")
              .add("Checksum", summary.getString("checksum"))
              .add("Contents", contents(summary));
      for (Object each : summary.getJsonArray("maps")) {
        JsonObject map = (JsonObject) each;
        String entries = count(map.getLong("entries"), "entry", "entries");
        rows.add("Map", Printable.of(map.getString("name")) + " (" + entries + ")");
      }
      answer.print(summary, rows.text());
      return 0;
    }
  }

  @Command(
      name = "restore",
      description = {
        "Create the data directory of a new cluster from a snapshot file.",
        "Does not contact any node. Stop the old cluster, start one node with this directory, and then start the others with empty directories."
      },
      mixinStandardHelpOptions = true)
  static final class Restore implements Callable<Integer> {
    @Mixin private Answer answer = new Answer();

    @Parameters(paramLabel = "FILE", description = "Snapshot file.")
    private String file = "";

    @Option(
        names = "--data-dir",
        paramLabel = "DIR",
        required = true,
        description = "New or empty directory, to be used as the node's dataDirectory.")
    private String directory = "";

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
      JsonObject summary;
      try {
        summary = SnapshotFile.restore(SettingText.file(file), SettingText.file(directory));
      } catch (IOException e) {
        throw new CommandFailed(
            "cannot restore " + file + " to " + directory + ": " + e.getMessage(), e);
      }
      answer.print(
          summary,
          "Restored %s to %s.%nStart one node with this directory, and then the others with empty directories."
              .formatted(contents(summary), directory));
      return 0;
    }
  }
}
