package io.gossip.cli;

import io.gossip.bus.internal.Operation;
import io.gossip.bus.internal.SnapshotRequest;
import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.Answer;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.TextRows;
import io.gossip.config.SettingText;
import io.gossip.config.input.TextFile;
import io.gossip.member.internal.Printable;
import io.gossip.shareddata.replicated.DataDirectory;
import io.gossip.shareddata.replicated.DirectoryExport;
import io.gossip.shareddata.replicated.SnapshotFile;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
      SnapshotCommand.Export.class,
      SnapshotCommand.Inspect.class,
      SnapshotCommand.Restore.class
    })
final class SnapshotCommand {
  private static final String OWN_COPY =
      "This is the copy of one node. Other nodes may have later writes.";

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
        "Without --local, it needs a quorum and contains every write that was acknowledged before the command started. The node at --web must hold a Raft replica.",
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

    @Option(
        names = "--local",
        description =
            "Save the node's own copy. This needs no quorum, but the latest writes may be missing.")
    private boolean local;

    @Override
    public Integer call() throws CommandFailed {
      Path target = SettingText.file(file).toAbsolutePath();
      try (SnapshotDraft draft = new SnapshotDraft(target)) {
        JsonObject request = new SnapshotRequest("", false, local).toJson();
        agent.download(Operation.SNAPSHOT.route().path(), request, draft.out());
        JsonObject summary = draft.publish();
        String text = "Saved " + contents(summary) + " to " + file + ".";
        answer.print(summary, local ? text + System.lineSeparator() + OWN_COPY : text);
        return 0;
      } catch (IOException e) {
        throw new CommandFailed("cannot save " + file + ": " + TextFile.reason(target, e), e);
      }
    }
  }

  @Command(
      name = "export",
      description = {
        "Write a snapshot from the data directory of a stopped node.",
        "Does not contact any node or change the directory. The snapshot contains every write that this node had stored, which may include some that were never acknowledged. Other voters may have later writes.",
        "The file is not encrypted, and only its owner can read it."
      },
      mixinStandardHelpOptions = true)
  static final class Export implements Callable<Integer> {
    @Mixin private Answer answer = new Answer();

    @Parameters(
        paramLabel = "FILE",
        description = "File to write. An existing file is replaced once the new one is verified.")
    private String file = "";

    @Option(
        names = "--data-dir",
        paramLabel = "DIR",
        required = true,
        description = "The node's dataDirectory, or one of its replaced-* subdirectories.")
    private String directory = "";

    @Option(
        names = "--allow-damaged",
        description =
            "Export what is still readable if the directory is damaged. Entries and counters may then be missing or outdated.")
    private boolean allowDamaged;

    @Override
    public Integer call() throws CommandFailed {
      Path target = SettingText.file(file).toAbsolutePath();
      JsonObject summary;
      try {
        summary = export(SettingText.file(directory), target);
      } catch (IOException e) {
        throw new CommandFailed(
            "cannot export " + directory + " to " + file + ": " + DataDirectory.describe(e), e);
      }
      String damage = summary.getString("damage");
      answer.print(
          summary,
          "Exported %s to %s.%nData ID: %s%n%s"
              .formatted(
                  contents(summary),
                  file,
                  summary.getLong("dataId"),
                  damage == null
                      ? OWN_COPY
                      : "Warning: "
                          + damage
                          + ". Only the readable part was exported, so entries and counters may be missing or outdated."));
      return 0;
    }

    private JsonObject export(Path source, Path target) throws IOException {
      Path parent = SnapshotDraft.directoryOf(target);
      if (Files.exists(source) && parent.toRealPath().startsWith(source.toRealPath())) {
        throw new IOException("the file must be outside the data directory");
      }
      try (SnapshotDraft draft = new SnapshotDraft(target)) {
        DirectoryExport export = DirectoryExport.write(source, allowDamaged, parent, draft.out());
        JsonObject summary = draft.publish().put("dataId", export.dataId());
        return export.damage() == null ? summary : summary.put("damage", export.damage());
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
          "Restored %s to %s.%nData ID: %s%nSet dataId to this ID on all nodes. Start one with this directory, and the others with empty ones."
              .formatted(contents(summary), directory, summary.getLong("dataId")));
      return 0;
    }
  }
}
